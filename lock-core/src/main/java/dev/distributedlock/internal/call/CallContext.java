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
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockContext.Scope;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.ThreadLeases.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The leases and the {@link Call} under which the code on the current thread runs.
 * {@link LockContext} is the part of this that applications use.
 */
public final class CallContext {

	private CallContext() {
	}

	/**
	 * Returns the first of the {@link #leases()} that satisfies a condition.
	 * @param condition the condition
	 * @return the lease, or {@code null} if there is none
	 */
	public static @Nullable LockLease find(Predicate<? super LockLease> condition) {
		ThreadLeases leases = ThreadLeases.find();
		return (leases != null) ? leases.first((lease, origin) -> condition.test(lease)) : null;
	}

	/**
	 * Returns the leases that the current code runs under.
	 * @return those of running calls, innermost first, and then those that a transaction
	 * keeps, latest first
	 */
	public static List<LockLease> leases() {
		ThreadLeases leases = ThreadLeases.find();
		return (leases != null) ? leases.all((lease, origin) -> true) : List.of();
	}

	/**
	 * Returns the {@link #leases()} for one key, in constant time.
	 * @param key the key
	 * @return the leases
	 */
	public static List<LockLease> leasesOf(LockKey key) {
		return LeaseAccess.of(key, Call.Kind.BLOCKING, List.of(), CallTransaction.NONE).all(key);
	}

	/**
	 * Returns the {@link #leases()} whose loss prevents the commit of a transaction that
	 * begins now.
	 * @return the leases
	 */
	public static List<LockLease> checkedAtCommit() {
		ThreadLeases leases = ThreadLeases.find();
		return (leases != null) ? leases.all((lease, origin) -> origin.failsCommitIfLost() || lease.isValid())
				: List.of();
	}

	/**
	 * Returns the asynchronous call to which the current code belongs.
	 * @return the call, or {@code null} if there is none or the thread does not know it
	 */
	public static @Nullable Call call() {
		ThreadLeases leases = ThreadLeases.find();
		return (leases != null) ? leases.call() : null;
	}

	/**
	 * Adds a lease to the current thread.
	 * @param lease the lease
	 * @param origin how it has come to the thread
	 * @return a scope that removes the lease when it is closed; any thread may close it
	 */
	public static Scope add(LockLease lease, LeaseOrigin origin) {
		Objects.requireNonNull(lease, "'lease' must not be null");
		return ThreadLeases.current().add(lease, origin);
	}

	/**
	 * Adds leases to the current thread for a part of an {@link LeaseOrigin#ASYNC_CALL}.
	 * @param leases the leases, innermost first
	 * @return a scope that removes all of them; any thread may close it
	 */
	public static Scope attachAll(List<LockLease> leases) {
		List<Scope> scopes = new ArrayList<>(leases.size());
		Scope all = () -> {
			// Closes the innermost scope first, because each scope restores the MDC of
			// the enclosing one.
			for (int i = scopes.size() - 1; i >= 0; i--) {
				scopes.get(i).close();
			}
		};
		boolean attached = false;
		try {
			for (int i = leases.size() - 1; i >= 0; i--) {
				scopes.add(add(leases.get(i), LeaseOrigin.ASYNC_CALL));
			}
			attached = true;
			return all;
		}
		finally {
			if (!attached) {
				// The next task of this thread would hold the locks, too.
				all.close();
			}
		}
	}

	/**
	 * Records that a lease that the current thread has acquired belongs to a
	 * {@link LeaseOrigin#BLOCKING_CALL}.
	 * @param lease the lease
	 */
	public static void beginBlockingCall(LockLease lease) {
		ThreadLeases leases = ThreadLeases.find();
		Entry innermost = (leases != null) ? leases.innermost() : null;
		// Most calls have one lock, and need no search.
		for (Entry entry : (innermost != null && innermost.lease == lease) ? List.of(innermost) : entriesOf(lease)) {
			if (entry.origin == LeaseOrigin.ACQUIRED) {
				entry.origin = LeaseOrigin.BLOCKING_CALL;
			}
		}
	}

	/**
	 * Returns whether a scope is that of a {@link LeaseOrigin#BLOCKING_CALL}. May be
	 * called by any thread.
	 * @param scope a scope that {@link #add} has returned
	 * @return {@code true} if a blocking call has begun under it
	 */
	public static boolean isBlockingCall(Scope scope) {
		return scope instanceof Entry entry && entry.origin == LeaseOrigin.BLOCKING_CALL;
	}

	/**
	 * Removes a lease from the current thread, except that a transaction may still keep
	 * it.
	 * @param lease the lease
	 */
	public static void leave(LockLease lease) {
		for (Entry entry : entriesOf(lease)) {
			if (entry.origin != LeaseOrigin.TRANSACTION) {
				entry.close();
			}
		}
	}

	/**
	 * Removes a lease from the current thread, whatever its origin.
	 * @param lease the lease
	 */
	public static void detach(LockLease lease) {
		entriesOf(lease).forEach(Entry::close);
	}

	private static List<Entry> entriesOf(LockLease lease) {
		ThreadLeases leases = ThreadLeases.find();
		if (leases == null) {
			return List.of();
		}
		List<Entry> entries = leases.withKey(lease.key());
		entries.removeIf((entry) -> entry.lease != lease);
		return entries;
	}

	/**
	 * Runs code of a locked publisher on the current thread.
	 * @param call the call
	 * @return a scope that must be closed by the current thread
	 */
	public static Scope runPublisher(Call call) {
		return ThreadLeases.current()
			.open(new Frame.Publisher(call), call.forNested().leases(), LeaseOrigin.ASYNC_CALL);
	}

	/**
	 * Runs the caller's code for a signal of a locked stream on the current thread.
	 * @param stream the stream, whose leases are hidden
	 * @param caller the call that has subscribed to it, if there is one
	 * @return a scope that must be closed by the current thread
	 */
	public static Scope emit(Emission stream, @Nullable Call caller) {
		return ThreadLeases.current().open(new Frame.Signal(stream, caller), List.of(), LeaseOrigin.ASYNC_CALL);
	}

	/**
	 * Runs a coroutine on the current thread.
	 * @param enclosing the leases and the call in its context
	 * @param unconfined whether it runs on any thread that resumes it
	 * @param unconfinedLoop whether the current thread is running unconfined coroutines
	 * @return a scope that must be closed by the current thread
	 */
	public static Scope runCoroutine(Enclosing enclosing, boolean unconfined, BooleanSupplier unconfinedLoop) {
		return ThreadLeases.current()
			.open(new Frame.Coroutine(enclosing, unconfined, unconfinedLoop), enclosing.leases(),
					LeaseOrigin.COROUTINE);
	}

}
