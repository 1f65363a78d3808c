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
import java.util.function.BooleanSupplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;

/**
 * The leases that one request may use instead of a new grant. It is determined on the
 * caller's thread, and stays true if the request continues on another one.
 *
 * @param usable the leases of the requested key, innermost first
 * @param transaction the leases of the caller's reactive transaction
 * @param ownHolder the holder that the request would wait for although it is related to
 * it, or {@code null} if there is none
 * @see CallContext#access(LockKey, Requester)
 */
public record LeaseAccess(List<Usable> usable, CallTransaction transaction, @Nullable OwnHolder ownHolder) {

	/** The request needs a grant of its own. */
	public static final LeaseAccess NONE = new LeaseAccess(List.of(), CallTransaction.NONE, null);

	/**
	 * Returns whether the request is unrelated to all holders.
	 * @return {@code true} if it needs a grant of its own
	 */
	public boolean isEmpty() {
		return this.usable.isEmpty() && this.transaction == CallTransaction.NONE && this.ownHolder == null;
	}

	/**
	 * Returns the access of the same request in a reactive transaction.
	 * @param transaction the leases of that transaction
	 * @return the access
	 */
	public LeaseAccess in(CallTransaction transaction) {
		return (transaction != this.transaction) ? new LeaseAccess(this.usable, transaction, this.ownHolder) : this;
	}

	/**
	 * Returns the leases that the transactions of the caller keep now.
	 * @param key the requested key
	 * @return the leases
	 */
	public List<LockLease> kept(LockKey key) {
		List<LockLease> kept = new ArrayList<>(this.transaction.of(key));
		for (Usable known : this.usable) {
			if (known.state() == LeaseOrigin.KEPT || LeaseEnding.of(known.lease()).isKeptByTransaction()) {
				kept.add(known.lease());
			}
		}
		return kept;
	}

	/**
	 * A lease that a request may use.
	 *
	 * @param lease the lease
	 * @param state how the caller has it
	 */
	public record Usable(LockLease lease, LeaseOrigin state) {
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
