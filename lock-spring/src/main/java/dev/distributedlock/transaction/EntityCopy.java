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

import java.util.BitSet;
import java.util.Date;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.distributedlock.transaction.EntityRow.Column;
import dev.distributedlock.transaction.LoadedEntity.LoadedCollection;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Copies the columns that have changed in its row into a managed entity: all of them, or
 * none. Requires Hibernate.
 */
// Not Session.refresh, which cascades, loads associations, runs callbacks, discards
// pending changes, and replaces collections and values that the caller may still use.
final class EntityCopy {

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
	 * Reads the row, and copies its changes if that is safe.
	 * @param ages is told which attributes now equal the row
	 * @return whether the entity is up to date
	 */
	boolean update(EntityAges ages) {
		if (!EntityAges.isUnprotected(this.entry)) {
			return false;
		}
		BitSet doubtful = new BitSet();
		List<StoredColumn> changed = withoutVaryingFormulas(changed(read(doubtful)));
		LoadedEntity loaded = new LoadedEntity(this.bound, this.entity);
		boolean current = changed.isEmpty()
				|| (loaded.isPlain() && loaded.collections().stream().allMatch(this::isCurrent) && copy(changed));
		if (!current) {
			changed.forEach((column) -> doubtful.set(column.attribute()));
		}
		ages.markCurrentExcept(this.entry, doubtful);
		return current;
	}

	private List<StoredColumn> changed(List<StoredColumn> row) {
		return row.stream().filter((column) -> column.hasChanged(this.bound.session())).toList();
	}

	/** A formula that returns another value each time is no change by itself. */
	private List<StoredColumn> withoutVaryingFormulas(List<StoredColumn> changed) {
		if (changed.isEmpty() || !changed.stream().allMatch((column) -> column.mapping().isFormula())) {
			return changed;
		}
		List<Column> seen = changed.stream()
			.map((column) -> new Column(column.attribute(), column.mapping(), column.stored()))
			.toList();
		boolean allVary = changed(new EntityRow(this.bound, this.entry).read(seen, false)).size() == seen.size();
		return allVary ? List.of() : changed;
	}

	/** A newer row could contradict older children, as a total contradicts its lines. */
	private boolean isCurrent(LoadedCollection children) {
		PersistentCollection<?> collection = (PersistentCollection<?>) children.value();
		int size = 0;
		for (Iterator<?> each = collection.entries(children.mapping()); each.hasNext(); size++) {
			Object child = collection.getElement(each.next());
			if (child == null || !Hibernate.isInitialized(child) || !equalsItsRow(Hibernate.unproxy(child))) {
				return false;
			}
		}
		return size == children.mapping().getSize(collection.getKey(), this.bound.session());
	}

	private boolean equalsItsRow(Object child) {
		EntityEntry known = this.bound.context().getEntry(child);
		if (known == null || known.getLoadedState() == null
				|| !new LoadedEntity(this.bound, child).collections().isEmpty()) {
			return false;
		}
		List<StoredColumn> row = new EntityCopy(this.bound, child).read(new BitSet());
		return !row.isEmpty() && changed(row).isEmpty();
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
