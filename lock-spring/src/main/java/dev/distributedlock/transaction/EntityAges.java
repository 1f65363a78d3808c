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

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;

import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Knows which attributes of the entities in one persistence context were read before a
 * lock that is still held. Requires Hibernate.
 */
/*-
 * Grants are numbered, and an attribute has the number of the last grant before it was loaded,
 * inserted or compared with its row. An entity without a record is older than all grants. So a
 * grant need not visit the entities, and a batch that locks each of them stays linear.
 *
 * A change from before the grant is not the lock's business: the last writer wins, as it does
 * without a lock. Only a visit can find such changes, so they are recognized in small contexts,
 * and for the entities that the key identifies. Elsewhere they count as made under the lock.
 */
final class EntityAges {

	private static final int MAX_VISITED = 256;

	private final Deque<Grant> grants = new ArrayDeque<>();

	/** Weak, because a long call may load and detach any number of entities. */
	private final Map<EntityEntry, Age> ages = new WeakHashMap<>();

	private long granted;

	/**
	 * Returns whether Hibernate may update an entity without noticing a conflict.
	 */
	static boolean isUnprotected(EntityEntry entry) {
		EntityPersister type = entry.getPersister();
		return entry.getStatus() == Status.MANAGED && entry.isExistsInDatabase() && entry.getLoadedState() != null
				&& type.isMutable() && !type.isVersioned() && !type.optimisticLockStyle().isAllOrDirty();
	}

	/** Returns the attributes that differ from the loaded state, except collections. */
	static BitSet changes(EntityEntry entry, @Nullable Object[] values) {
		Type[] types = entry.getPersister().getPropertyTypes();
		Object[] loaded = entry.getLoadedState();
		BitSet changes = new BitSet();
		for (int i = 0; i < types.length; i++) {
			changes.set(i, !types[i].isCollectionType() && EntityRow.isFetched(values[i])
					&& !(EntityRow.isFetched(loaded[i]) && types[i].isSame(values[i], loaded[i])));
		}
		return changes;
	}

	/** Records a grant, which makes all entities of the context older than a lock. */
	void add(PersistenceContext context, Iterable<Object> identified, BooleanSupplier held, boolean afterSnapshot) {
		if (context.getNumberOfManagedEntities() <= MAX_VISITED) {
			for (Map.Entry<Object, EntityEntry> each : context.reentrantSafeEntityEntries()) {
				recordPendingChanges(each.getKey(), each.getValue());
			}
		}
		else {
			identified.forEach((entity) -> recordPendingChanges(entity, context.getEntry(entity)));
		}
		// Also removes released grants.
		Grant outer = latestHeld();
		this.grants.push(new Grant(++this.granted, held, afterSnapshot || (outer != null && outer.afterSnapshot)));
	}

	private void recordPendingChanges(Object entity, EntityEntry entry) {
		if (!isUnprotected(entry)) {
			return;
		}
		EntityPersister type = entry.getPersister();
		Object[] values = type.getValues(entity);
		BitSet changes = changes(entry, values);
		// A change under an earlier lock must still be compared.
		if (!changes.isEmpty()) {
			changes.andNot(olderThanLock(entry, values));
		}
		Age age = changes.isEmpty() ? this.ages.get(entry) : ageOf(entry);
		if (age != null) {
			age.pending.clear();
			changes.stream()
				.forEach((i) -> age.pending.put(i, type.getPropertyTypes()[i].deepCopy(values[i], type.getFactory())));
		}
	}

	/** Returns the latest grant that is still held, if there is one. */
	@Nullable Grant latestHeld() {
		while (!this.grants.isEmpty() && !this.grants.getFirst().held.getAsBoolean()) {
			this.grants.pop();
		}
		return this.grants.peek();
	}

	/**
	 * Returns the attributes whose update to the given values relies on data from before
	 * a lock that is held.
	 */
	BitSet olderThanLock(EntityEntry entry, @Nullable Object[] values) {
		BitSet older = new BitSet();
		Grant grant = latestHeld();
		if (grant != null) {
			Age age = ageOf(entry);
			Type[] types = entry.getPersister().getPropertyTypes();
			for (int i = 0; i < types.length; i++) {
				boolean pending = age.pending.containsKey(i) && types[i].isSame(values[i], age.pending.get(i));
				boolean unknown = age.leftToDatabase.get(i) && entry.getLoadedState()[i] == null;
				older.set(i, age.grants[i] < grant.number && !pending && !unknown);
			}
		}
		return older;
	}

	/** Records that an entity has just been loaded or inserted. */
	void markCurrent(EntityEntry entry) {
		if (latestHeld() != null) {
			markCurrentExcept(entry, new BitSet());
		}
	}

	/** Records that an entity equals its row, apart from some attributes. */
	void markCurrentExcept(EntityEntry entry, BitSet doubtful) {
		long[] numbers = ageOf(entry).grants;
		for (int i = doubtful.nextClearBit(0); i < numbers.length; i = doubtful.nextClearBit(i + 1)) {
			numbers[i] = this.granted;
		}
	}

	/**
	 * Records attributes that an insert has left to the defaults of the database. Their
	 * entity has {@code null} instead, which says nothing about the row.
	 */
	void markLeftToDatabase(EntityEntry entry, BitSet attributes) {
		ageOf(entry).leftToDatabase.or(attributes);
	}

	private Age ageOf(EntityEntry entry) {
		return this.ages.computeIfAbsent(entry, (key) -> new Age(key.getPersister().getPropertyTypes().length));
	}

	/**
	 * The locks that one call has acquired.
	 *
	 * @param number rises with each grant
	 * @param held whether the locks are still held
	 * @param afterSnapshot whether plain queries may return data from before the locks
	 */
	record Grant(long number, BooleanSupplier held, boolean afterSnapshot) {
	}

	private static final class Age {

		/** For each attribute, the last grant after which it was known to be current. */
		private final long[] grants;

		/** The values of the attributes that were changed before the last grant. */
		private final Map<Integer, @Nullable Object> pending = new HashMap<>();

		private final BitSet leftToDatabase = new BitSet(0);

		Age(int attributes) {
			this.grants = new long[attributes];
		}

	}

}
