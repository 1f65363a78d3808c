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
import java.util.BitSet;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.distributedlock.transaction.EntityRow.Column;
import jakarta.persistence.PostLoad;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.hibernate.type.CompositeType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Copies the columns that have changed in its row into a managed entity: all of them, or
 * none. Requires Hibernate.
 */
// Not Session.refresh, which cascades, loads associations, runs callbacks, discards
// pending changes, and replaces collections and values that the caller may still use.
final class EntityCopy {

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

	EntityCopy(BoundSession bound, Object entity) {
		this.bound = bound;
		this.entity = entity;
		this.entry = bound.context().getEntry(entity);
		this.persister = this.entry.getPersister();
	}

	/**
	 * Returns whether the entity consists of nothing but the row that it has loaded. Any
	 * other state could contradict a newer row.
	 */
	boolean isPlain() {
		// A copy would hide the conflict that optimistic locking is meant to detect.
		if (!EntityAges.isUnprotected(this.entry)) {
			return false;
		}
		Object[] values = this.persister.getValues(this.entity);
		return EntityAges.changes(this.entry, values).isEmpty()
				&& !hasLoadedCollection(this.persister.getPropertyTypes(), values) && !hasUnmappedState();
	}

	private boolean hasLoadedCollection(Type[] types, @Nullable Object[] values) {
		for (int i = 0; i < types.length; i++) {
			Object value = values[i];
			if (value == null || !EntityRow.isFetched(value)) {
				continue;
			}
			if (types[i].isCollectionType() ? Hibernate.isInitialized(value)
					: types[i] instanceof CompositeType embedded && embedded.isComponentType() && hasLoadedCollection(
							embedded.getSubtypes(), embedded.getPropertyValues(value, this.bound.session()))) {
				return true;
			}
		}
		return false;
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
	 * Reads the row, and copies its changes if that is safe.
	 * @param ages is told which attributes now equal the row
	 * @return whether the entity is up to date
	 */
	boolean update(EntityAges ages) {
		if (!EntityAges.isUnprotected(this.entry)) {
			return false;
		}
		BitSet doubtful = new BitSet();
		List<StoredColumn> row = read(doubtful);
		List<StoredColumn> changed = row.stream().filter((column) -> column.hasChanged(this.bound.session())).toList();
		// A formula alone is no change: it may return another value each time.
		boolean current = changed.stream().allMatch((column) -> column.mapping().isFormula())
				|| (isPlain() && copy(changed));
		if (!current) {
			changed.forEach((column) -> doubtful.set(column.attribute()));
		}
		ages.markCurrentExcept(this.entry, doubtful);
		return current;
	}

	/** Reads the row, and adds the attributes that cannot be read now to a set. */
	private List<StoredColumn> read(BitSet unread) {
		BitSet all = new BitSet();
		all.set(0, this.persister.getPropertyTypes().length);
		EntityRow row = new EntityRow(this.bound, this.entry);
		List<Column> columns = row.columns(this.entry.getLoadedState(), all);
		// PostgreSQL reads large objects only in a transaction.
		if (!this.bound.isInTransaction()) {
			columns.stream()
				.filter((column) -> column.mapping().getJdbcMapping().getJdbcType().isLob())
				.forEach((column) -> unread.set(column.attribute()));
		}
		return row.read(columns.stream().filter((column) -> !unread.get(column.attribute())).toList(), false);
	}

	private boolean copy(List<StoredColumn> changed) {
		Type[] types = this.persister.getPropertyTypes();
		if (!changed.stream().allMatch((column) -> isReplaceable(types[column.attribute()]))) {
			return false;
		}
		Map<Integer, @Nullable Object> values = new LinkedHashMap<>();
		try {
			changed.forEach((column) -> values.put(column.attribute(),
					column.mapping().getJdbcMapping().convertToDomainValue(column.stored())));
		}
		// A newer version of the application has written a value that this one cannot
		// read.
		catch (RuntimeException ex) {
			return false;
		}
		values.forEach((i, value) -> {
			this.persister.setValue(this.entity, i, value);
			this.entry.getLoadedState()[i] = types[i].deepCopy(value, this.persister.getFactory());
		});
		// With bytecode enhancement, a setter has recorded a change.
		if (this.entity instanceof SelfDirtinessTracker tracker) {
			tracker.$$_hibernate_clearDirtyAttributes();
		}
		return true;
	}

	/** The caller may keep any other value, and change it under the lock. */
	private static boolean isReplaceable(Type type) {
		return type instanceof BasicType && (!type.isMutable() || Date.class.isAssignableFrom(type.getReturnedClass()));
	}

}
