/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.transaction;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

import jakarta.persistence.PostLoad;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.CompositeType;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Finds the state that a managed entity has beside its row, and that could contradict a
 * newer row. Sends no query. Requires Hibernate.
 */
final class LoadedEntity {

	private static final ClassValue<Boolean> HAS_POST_LOAD = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
				.anyMatch((method) -> method.isAnnotationPresent(PostLoad.class));
		}

	};

	private final BoundSession bound;

	private final Object entity;

	private final EntityEntry entry;

	private final EntityPersister persister;

	LoadedEntity(BoundSession bound, Object entity) {
		this.bound = bound;
		this.entity = entity;
		this.entry = bound.context().getEntry(entity);
		this.persister = this.entry.getPersister();
	}

	/**
	 * Returns whether the entity has no state but its row, and children whose rows can be
	 * compared.
	 */
	boolean isPlain() {
		// A copy would hide the conflict that optimistic locking is meant to detect.
		return EntityAges.isUnprotected(this.entry)
				&& EntityAges.changes(this.entry, this.persister.getValues(this.entity)).isEmpty()
				&& collections().stream().allMatch(LoadedCollection::isOfChildren) && !hasUnmappedState();
	}

	/**
	 * Returns whether the entity has associations that another holder is likely to
	 * change, and that a copy would not bring up to date.
	 */
	boolean showsOtherRows() {
		return !collections().isEmpty()
				|| IntStream.range(0, this.persister.getPropertyTypes().length).anyMatch(this::isOpenOneToOne);
	}

	/** Such as the payment of an order: it is empty, or the other side has the key. */
	private boolean isOpenOneToOne(int attribute) {
		if (!(this.persister.getPropertyTypes()[attribute] instanceof EntityType target)) {
			return false;
		}
		Object value = this.persister.getValue(this.entity, attribute);
		return target.isOneToOne() ? (target.isNullable() && EntityRow.isFetched(value))
				: (target.isLogicalOneToOne() && value == null);
	}

	/** Returns the loaded collections, including those in embeddables. */
	List<LoadedCollection> collections() {
		List<LoadedCollection> collections = new ArrayList<>();
		addCollections(this.persister.getPropertyTypes(), this.persister.getValues(this.entity), collections);
		return collections;
	}

	private void addCollections(Type[] types, @Nullable Object[] values, List<LoadedCollection> collections) {
		for (int i = 0; i < types.length; i++) {
			Object value = values[i];
			if (value == null || !EntityRow.isFetched(value)) {
				continue;
			}
			if (types[i] instanceof CollectionType type && Hibernate.isInitialized(value)) {
				collections.add(new LoadedCollection(value,
						this.persister.getFactory().getMappingMetamodel().getCollectionDescriptor(type.getRole())));
			}
			else if (types[i] instanceof CompositeType embedded && embedded.isComponentType()) {
				addCollections(embedded.getSubtypes(), embedded.getPropertyValues(value, this.bound.session()),
						collections);
			}
		}
	}

	private boolean hasUnmappedState() {
		List<@Nullable Object> values = new ArrayList<>();
		ReflectionUtils.doWithFields(this.entity.getClass(), (field) -> {
			ReflectionUtils.makeAccessible(field);
			values.add(field.get(this.entity));
		}, this::isUnmapped);
		// After a callback, even an empty field may be derived from a column.
		return !values.isEmpty() && (HAS_POST_LOAD.get(this.entity.getClass()) || !values.stream()
			.allMatch((value) -> value == null || (value instanceof Collection<?> all && all.isEmpty())));
	}

	// "isNew" is the usual implementation of Spring Data's Persistable.
	private boolean isUnmapped(Field field) {
		String name = field.getName();
		return !Modifier.isStatic(field.getModifiers()) && !name.startsWith("$$_hibernate_") && !name.equals("isNew")
				&& !name.equals(this.persister.getIdentifierPropertyName())
				&& this.persister.findAttributeMapping(name) == null;
	}

	/**
	 * A collection of the entity.
	 *
	 * @param value the collection
	 * @param mapping its mapping
	 */
	record LoadedCollection(Object value, CollectionPersister mapping) {

		/** Returns whether it is unchanged, and the rows of its elements define it. */
		boolean isOfChildren() {
			return this.mapping.isOneToMany() && this.mapping.isInverse()
					&& this.value instanceof PersistentCollection<?> managed && !managed.isDirty();
		}

	}

}
