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
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockContext.Scope;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.ThreadLeases.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The leases that the current thread runs under. {@link LockContext} is the part of this
 * that applications use.
 */
public final class CallContext {

	private static final ThreadLocal<@Nullable HeldLeases> HELD_WHILE_WAITING = new ThreadLocal<>();

	private CallContext() {
	}

	/**
	 * Returns the innermost lease of the current thread that satisfies a condition.
	 * @param condition the condition
	 * @return the lease, or {@code null} if there is none
	 */
	public static @Nullable LockLease find(Predicate<? super LockLease> condition) {
		Entry innermost = ThreadLeases.innermost();
		return (innermost != null) ? innermost.find(condition) : null;
	}

	/**
	 * Makes a lease the innermost one of the current thread.
	 * @param lease the lease
	 * @return a scope that removes the lease when it is closed; any thread may close it
	 */
	public static Scope attach(LockLease lease) {
		return attach(lease, /* acquired= */ false);
	}

	/**
	 * Returns the leases of the current thread for one key, in constant time.
	 * @param key the key
	 * @return the leases, innermost first
	 */
	public static List<LockLease> leasesOf(LockKey key) {
		List<Entry> entries = ThreadLeases.withKey(key);
		return entries.isEmpty() ? List.of() : entries.stream().<LockLease>map((entry) -> entry.lease).toList();
	}

	/**
	 * Returns the leases that the current thread runs under.
	 * @return the leases, innermost first
	 */
	public static List<LockLease> leases() {
		Entry innermost = ThreadLeases.innermost();
		return (innermost != null) ? innermost.leases(Entry::isVisible) : List.of();
	}

	/**
	 * Returns the leases that stay held while the current thread blocks, without listing
	 * them yet. They include those that an emission hides.
	 * @return the leases, innermost first
	 */
	public static HeldLeases held() {
		Entry innermost = ThreadLeases.innermost();
		return (innermost != null) ? () -> innermost.leases((entry) -> true) : HeldLeases.NONE;
	}

	/**
	 * Returns whether the current thread has exactly the given leases.
	 * @param leases the leases, innermost first
	 * @return {@code true} if it has exactly these leases
	 */
	public static boolean hasExactly(List<LockLease> leases) {
		return ThreadLeases.mayHave(leases.size()) && leases.equals(leases());
	}

	/**
	 * Returns whether a lease was {@linkplain #attach(LockLease) attached} to the current
	 * thread, and not only acquired by it.
	 * @param lease the lease
	 * @return {@code true} if it was attached
	 */
	public static boolean isAttached(LockLease lease) {
		return entriesOf(lease).anyMatch((entry) -> !entry.acquired);
	}

	/**
	 * Makes a lease that the current thread has just acquired its innermost one.
	 * @param lease the lease
	 * @return a scope that removes the lease when it is closed; any thread may close it
	 */
	public static Scope acquired(LockLease lease) {
		return attach(lease, /* acquired= */ true);
	}

	private static Entry attach(LockLease lease, boolean acquired) {
		return ThreadLeases.add(Objects.requireNonNull(lease, "'lease' must not be null"), acquired);
	}

	private static Stream<Entry> entriesOf(LockLease lease) {
		return ThreadLeases.withKey(lease.key()).stream().filter((entry) -> entry.lease == lease);
	}

	/**
	 * Ends all scopes of a lease on the current thread.
	 * @param lease the lease
	 */
	public static void detach(LockLease lease) {
		ThreadLeases.allWithKey(lease.key()).stream().filter((entry) -> entry.lease == lease).forEach(Entry::close);
	}

	/**
	 * Hides the current thread's leases for the keys that a stream withholds from its
	 * caller. Leases that are added within the scope are not hidden.
	 * @param emission the signal that the caller is about to process, or {@code null} to
	 * hide nothing
	 * @return a scope that must be closed once, by the current thread
	 */
	public static Scope emit(@Nullable Emission emission) {
		return (emission != null) ? ThreadLeases.mask(emission) : () -> {
		};
	}

	/**
	 * Returns the signal that the current thread is processing, if its stream withholds a
	 * key.
	 * @param key the key
	 * @return the emission, or {@code null} if there is none
	 */
	public static @Nullable Emission withholding(LockKey key) {
		return ThreadLeases.withholding(key);
	}

	/**
	 * Attaches leases to the current thread, each marked as belonging to a
	 * {@linkplain #section(LockLease) section}. Asynchronous acquisitions re-enter them.
	 * @param leases the leases, innermost first
	 * @return a scope that ends all of them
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
				scopes.add(attach(leases.get(i)));
				section(leases.get(i));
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
	 * Attaches the leases of a coroutine while it runs on the current thread. They also
	 * count as {@linkplain #holdWhileWaiting(List) held while it waits}.
	 * @param leases the leases, innermost first
	 * @return a scope that also ends the attachments of these leases within it
	 */
	// The operator flowOn updates the thread's context again, and does not restore it
	// when the coroutine suspends (kotlinx.coroutines 1.11). The next task of the thread
	// would hold the locks.
	public static Scope runCoroutine(List<LockLease> leases) {
		if (leases.isEmpty() || hasExactly(leases)) {
			return holdWhileWaiting(leases);
		}
		Scope attached = attachAll(leases);
		Entry innermost = Objects.requireNonNull(ThreadLeases.innermost());
		Scope wait = holdWhileWaiting(leases);
		return () -> {
			wait.close();
			innermost.closeInner(leases);
			attached.close();
		};
	}

	/**
	 * Specifies what an asynchronous call holds until the locks that it requests in this
	 * scope are granted or rejected, as a coroutine does. Others may wait for these
	 * leases, so the call can be part of a deadlock. Without this method, the call is
	 * excluded from deadlock detection: code that starts asynchronous work may release
	 * its own locks before that work has begun.
	 * @param leases the leases, which replace those of an outer scope
	 * @return a scope that must be closed by the current thread
	 */
	public static Scope holdWhileWaiting(List<LockLease> leases) {
		return holdWhileWaiting(HeldLeases.of(leases));
	}

	/**
	 * Does the same as {@link #holdWhileWaiting(List)} for leases that are not listed.
	 * @param leases the leases, which replace those of an outer scope
	 * @return a scope that must be closed by the current thread
	 */
	public static Scope holdWhileWaiting(HeldLeases leases) {
		HeldLeases outer = HELD_WHILE_WAITING.get();
		HELD_WHILE_WAITING.set(leases);
		return () -> HELD_WHILE_WAITING.set(outer);
	}

	/**
	 * Returns what {@link #holdWhileWaiting(List)} has specified for the current thread.
	 * @return the leases
	 */
	public static HeldLeases heldWhileWaiting() {
		return Objects.requireNonNullElse(HELD_WHILE_WAITING.get(), HeldLeases.NONE);
	}

	/**
	 * Marks a lease of the current thread as belonging to a section: a call that runs
	 * code under the lock and closes the lease itself afterwards. Code that acquires a
	 * lock manually may have forgotten a lost lease; a section never does.
	 * @param lease the lease
	 */
	public static void section(LockLease lease) {
		Entry innermost = ThreadLeases.innermost();
		if (innermost != null && innermost.lease == lease) {
			innermost.section = true;
		}
		else {
			entriesOf(lease).findFirst().ifPresent((entry) -> entry.section = true);
		}
	}

	/**
	 * Returns whether the current thread runs under a lease that belongs to a
	 * {@linkplain #section(LockLease) section}.
	 * @param lease the lease
	 * @return {@code true} if the lease belongs to a section
	 */
	public static boolean inSection(LockLease lease) {
		return anyInSection(lease.key(), List.of(lease));
	}

	/**
	 * Does the same as {@link #inSection(LockLease)} for the nested leases of one key,
	 * with a single lookup.
	 * @param key the key
	 * @param leases the leases
	 * @return {@code true} if any of the leases belongs to a section
	 */
	public static boolean anyInSection(LockKey key, List<? extends LockLease> leases) {
		// The same lease may have been attached again, without a section.
		return ThreadLeases.withKey(key).stream().anyMatch((entry) -> entry.section && leases.contains(entry.lease));
	}

	/**
	 * Returns whether the lease of a scope belongs to a {@linkplain #section(LockLease)
	 * section}. May be called by any thread.
	 * @param scope the scope
	 * @return {@code true} if the lease belongs to a section
	 */
	public static boolean isSection(Scope scope) {
		return scope instanceof Entry entry && entry.section;
	}

}
