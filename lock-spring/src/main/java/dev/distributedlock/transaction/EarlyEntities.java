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

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.transaction.EarlyEntitiesNotice.Context;

/**
 * The entities that a thread had loaded when it was granted locks, as it has with Spring
 * Boot's open session in view. Requires Hibernate.
 */
/*-
 * A persistence context returns such an entity even for a query under the lock, so the holder
 * would work with data that the previous holder has changed. Two rules prevent that:
 *
 * Copy. An entity that the key identifies gets the changes of its row before the method runs, if
 * that is safe (EntityCopy). The method then decides on current data.
 *
 * Reject. Any other update that would overwrite a change fails (StaleUpdate). This alone would
 * come too late for a method that has already charged a card.
 *
 * Nothing is copied in a transaction that may have an older snapshot. The query would return old
 * data, or begin the snapshot before the transaction's further locks.
 */
final class EarlyEntities {

	private static final EarlyEntities NONE = new EarlyEntities(List.of(), new EarlyEntitiesNotice());

	private final List<String> locks;

	private final EarlyEntitiesNotice notice;

	private final List<Identified> identified = new ArrayList<>(0);

	private EarlyEntities(List<String> locks, EarlyEntitiesNotice notice) {
		this.locks = locks;
		this.notice = notice;
	}

	/** Records the leases of a call, so that stale updates are rejected under them. */
	static EarlyEntities lockedBy(List<LockLease> leases, EarlyEntitiesNotice notice) {
		List<BoundSession> sessions = sessionsWithEntities();
		List<LockLease> granted = sessions.isEmpty() ? List.of()
				: leases.stream().filter(EarlyEntities::isNewGrant).toList();
		if (granted.isEmpty()) {
			return NONE;
		}
		EarlyEntities early = new EarlyEntities(granted.stream().map(LockLease::name).distinct().toList(), notice);
		early.record(sessions, granted.stream().map(LockLease::key).toList(),
				() -> granted.stream().anyMatch(LockLease::isValid), true);
		return early;
	}

	/**
	 * Records transaction-scoped locks, so that stale updates are rejected under them.
	 * @param joined whether the transaction began before the call
	 */
	static EarlyEntities lockedByTransaction(List<LockRequest> granted, BooleanSupplier held, boolean joined,
			EarlyEntitiesNotice notice) {
		EarlyEntities early = new EarlyEntities(granted.stream().map(LockRequest::name).distinct().toList(), notice);
		early.record(sessionsWithEntities(), granted.stream().map(LockRequest::key).toList(), held, joined);
		return early;
	}

	private static List<BoundSession> sessionsWithEntities() {
		return PersistenceUnit.INSPECTION.get(() -> {
			List<BoundSession> all = BoundSession.all();
			all.removeIf((bound) -> bound.context().getNumberOfManagedEntities() == 0);
			return all;
		}).orElse(List.of());
	}

	private static boolean isNewGrant(LockLease lease) {
		return CallContext.leasesOf(lease.key()).stream().noneMatch((other) -> !other.equals(lease) && other.isValid());
	}

	private void record(List<BoundSession> sessions, List<LockKey> keys, BooleanSupplier held, boolean mayHaveRead) {
		for (BoundSession bound : sessions) {
			bound.inspect(PersistenceUnit.INSPECTION, () -> {
				PersistenceUnit unit = PersistenceUnit.of(bound);
				List<Object> entities = unit.identifiedBy(bound, keys);
				boolean afterSnapshot = mayHaveRead && unit.hasSnapshot(bound);
				EntityAges ages = unit.agesOf(bound);
				ages.add(bound.context(), entities, held, afterSnapshot);
				if (!afterSnapshot) {
					entities.forEach((entity) -> this.identified.add(new Identified(bound, ages, entity)));
				}
			});
		}
	}

	/**
	 * Copies the changes of their rows into the entities that the keys identify. An
	 * entity whose session cannot run a query now is left for a further call. No code of
	 * the locked method may have run yet: a copy would hide that it has used an old
	 * value.
	 */
	void update() {
		if (this.identified.isEmpty()) {
			return;
		}
		Set<String> stale = new TreeSet<>();
		for (Identified each : this.identified) {
			if (!each.done && !each.bound.inspect(PersistenceUnit.INSPECTION, () -> each.update(stale))) {
				stale.add(each.entity.getClass().getName());
			}
		}
		this.notice.reportStale(this.locks, stale);
	}

	/** Returns whether locks identify loaded entities, and can update all of them. */
	static boolean willUpdate(BoundSession bound, List<LockRequest> requests, Context context) {
		return PersistenceUnit.INSPECTION.get(() -> {
			PersistenceUnit unit = PersistenceUnit.of(bound);
			List<Object> entities = unit.identifiedBy(bound, requests.stream().map(LockRequest::key).toList());
			return !entities.isEmpty() && entities.stream().allMatch((entity) -> isOnlyItsRow(bound, entity))
					&& (context == Context.IN_NEW_TRANSACTION || bound.canQuery()) && !unit.hasSnapshot(bound);
		}).orElse(false);
	}

	private static boolean isOnlyItsRow(BoundSession bound, Object entity) {
		LoadedEntity loaded = new LoadedEntity(bound, entity);
		return loaded.isPlain() && !loaded.showsOtherRows();
	}

	private static final class Identified {

		private final BoundSession bound;

		private final EntityAges ages;

		private final Object entity;

		private boolean done;

		Identified(BoundSession bound, EntityAges ages, Object entity) {
			this.bound = bound;
			this.ages = ages;
			this.entity = entity;
		}

		/**
		 * Adds the type to a set if the entity stays stale, although no warning has said
		 * so.
		 */
		void update(Set<String> stale) {
			if (this.bound.context().isEntryFor(this.entity) && this.bound.canQuery()) {
				this.done = true;
				if (!new EntityCopy(this.bound, this.entity).update(this.ages)
						&& isOnlyItsRow(this.bound, this.entity)) {
					stale.add(this.entity.getClass().getName());
				}
			}
		}

	}

}
