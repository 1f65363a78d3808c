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
package dev.distributedlock.internal.call;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.Call.Kind;
import dev.distributedlock.internal.call.ThreadLeases.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The leases that a {@link Call} may use for one key, instead of a new grant. It is
 * determined on the caller's thread, and stays true if the call continues on another one.
 *
 * @param shared the leases that it shares while their calls are running, innermost first
 * @param ofThreadTransaction the leases of its thread's transaction
 * @param transaction its reactive transaction, which may get the lock later
 * @param ownHolder the holder that it would wait for although that runs its code, if
 * there is one
 */
/*-
 * where the lease is                  blocking call, locked method   detached call
 *
 * the parent of the call              shares it                      shares it
 * the thread: ATTACHED, ASYNC_CALL,   shares it                      shares it
 *             COROUTINE
 * the thread: ACQUIRED, BLOCKING_CALL shares it                      separate caller
 * a transaction of the caller         waits for its turn             separate caller
 * the thread, but hidden              separate caller                separate caller
 *
 * A lease can be shared only while its call is running. If a transaction keeps it after that,
 * whoever has inherited it waits for a turn, too. The engine's Reentry makes these checks.
 */
public record LeaseAccess(List<Shared> shared, List<LockLease> ofThreadTransaction, CallTransaction transaction,
		@Nullable OwnHolder ownHolder) {

	/** The call needs a grant of its own. */
	public static final LeaseAccess NONE = new LeaseAccess(List.of(), List.of(), CallTransaction.NONE, null);

	/** Determines the access for each request of a call on the current thread. */
	static Map<LockKey, LeaseAccess> forAll(List<LockRequest> requests, Kind kind, List<LockLease> ofParent,
			CallTransaction transaction) {
		if (requests.isEmpty()) {
			return Map.of();
		}
		Map<LockKey, List<LockLease>> inherited = ofParent.isEmpty() ? Map.of()
				: ofParent.stream().collect(Collectors.groupingBy(LockLease::key));
		return requests.stream()
			.map(LockRequest::key)
			.collect(Collectors.toMap((key) -> key,
					(key) -> of(key, kind, inherited.getOrDefault(key, List.of()), transaction)));
	}

	/**
	 * Determines the access of a call on the current thread.
	 * @param inherited the leases of its parent for the key, innermost first
	 */
	static LeaseAccess of(LockKey key, Kind kind, List<LockLease> inherited, CallTransaction transaction) {
		ThreadLeases thread = ThreadLeases.find();
		List<Entry> entries = (thread != null) ? thread.withKey(key) : List.of();
		OwnHolder own = (thread != null) ? thread.ownStream(key) : null;
		if (entries.isEmpty() && inherited.isEmpty() && own == null && transaction == CallTransaction.NONE) {
			return NONE;
		}
		List<Shared> shared = new ArrayList<>(inherited.size() + entries.size());
		List<LockLease> ofThreadTransaction = new ArrayList<>(0);
		inherited.forEach((lease) -> shared.add(new Shared(lease, /* failsIfLost= */ true)));
		boolean staysWithThread = kind == Kind.BLOCKING || kind == Kind.ASYNC_METHOD;
		for (Entry entry : entries) {
			LeaseOrigin origin = entry.origin;
			if (entry.isHidden()) {
				own = (own != null) ? own : entry.asOwnHolder(kind == Kind.BLOCKING);
			}
			else if (staysWithThread && origin == LeaseOrigin.TRANSACTION) {
				ofThreadTransaction.add(entry.lease);
			}
			else if (staysWithThread || origin.followsWork()) {
				shared.add(new Shared(entry.lease, origin.failsReentryIfLost()));
			}
			else if (origin == LeaseOrigin.BLOCKING_CALL) {
				// If the blocking call has also attached its lease, it has not forgotten
				// it.
				shared.replaceAll((known) -> isSameGrant(known.lease, entry.lease)
						? new Shared(known.lease, /* failsIfLost= */ true) : known);
				own = (own != null) ? own : entry.asOwnHolder(/* blocking= */ false);
			}
		}
		return new LeaseAccess(shared, ofThreadTransaction, transaction, own);
	}

	/**
	 * Returns the leases under which the call may have a turn now.
	 * @param key the requested key
	 * @return those of its reactive transaction, and the {@link #inheritedForTurns()}
	 */
	public List<LockLease> forTurns(LockKey key) {
		List<LockLease> leases = new ArrayList<>(this.transaction.leasesOf(key));
		leases.addAll(inheritedForTurns());
		return leases;
	}

	/**
	 * Returns the leases of the caller under which the call may have a turn now.
	 * @return shared ones that a transaction keeps, and those of the thread's transaction
	 */
	public List<LockLease> inheritedForTurns() {
		List<LockLease> leases = new ArrayList<>(0);
		for (Shared known : this.shared) {
			if (LeaseEnding.of(known.lease).isKeptByTransaction()) {
				leases.add(known.lease);
			}
		}
		leases.addAll(this.ofThreadTransaction);
		return leases;
	}

	/**
	 * Returns whether the call is unrelated to all holders.
	 * @return {@code true} if it needs a grant of its own
	 */
	public boolean isEmpty() {
		return this.shared.isEmpty() && this.ofThreadTransaction.isEmpty() && this.transaction == CallTransaction.NONE
				&& this.ownHolder == null;
	}

	/**
	 * Returns all leases that the call may share or have a turn under.
	 * @param key the requested key
	 * @return the leases, those of running calls first
	 */
	public List<LockLease> all(LockKey key) {
		List<LockLease> all = new ArrayList<>(this.shared.size());
		this.shared.forEach((known) -> all.add(known.lease));
		all.addAll(this.ofThreadTransaction);
		all.addAll(this.transaction.leasesOf(key));
		return all;
	}

	/**
	 * Returns whether a lease that the call has received shares the grant of its caller.
	 * @param granted the lease
	 * @return {@code false} for a turn or a new grant
	 */
	public boolean isShared(LockLease granted) {
		return this.shared.stream().anyMatch((known) -> isSameGrant(known.lease, granted));
	}

	/**
	 * Returns whether a lease that the call has received is a new grant.
	 * @param granted the lease
	 * @return {@code false} if it is shared or a turn
	 */
	public boolean isNewGrant(LockLease granted) {
		return isEmpty() || all(granted.key()).stream().noneMatch((known) -> isSameGrant(known, granted));
	}

	private static boolean isSameGrant(LockLease one, LockLease other) {
		return one.token() == other.token();
	}

	/**
	 * A lease that a call shares.
	 *
	 * @param lease the lease
	 * @param failsIfLost whether the call fails if the lease is lost, instead of
	 * acquiring the lock anew
	 */
	public record Shared(LockLease lease, boolean failsIfLost) {
	}

	/**
	 * A holder that runs the code of a caller, but does not share its lock with it.
	 *
	 * @param lease the lease of the holder
	 * @param relation how it has come to run the caller
	 * @param unchanged whether that is still so; may be called by any thread
	 */
	public record OwnHolder(LockLease lease, Relation relation, BooleanSupplier unchanged) {
	}

	/** How a holder has come to run the code of a separate caller. */
	public enum Relation {

		/** The caller processes an element of the holder's stream. */
		STREAM,

		/** The holder is a coroutine that has called {@code runBlocking}. */
		RUN_BLOCKING,

		/** The holder has resumed an unconfined coroutine, which blocks its thread. */
		RESUMED

	}

}
