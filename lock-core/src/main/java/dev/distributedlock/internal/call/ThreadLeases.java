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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The leases of one thread, innermost first. Adding a lease, removing any of them and
 * finding those of a key take constant time, because a transaction may keep thousands.
 */
/*-
 * Only the thread itself adds entries, but any thread may close one. Changes are made under
 * the monitor. Readers follow the links without it: a closed entry keeps its link to the outer
 * ones, so a reader that has reached it still finds all that are open.
 *
 * The index is dropped during each change. If the change fails for lack of memory or stack
 * space, the next search rebuilds the index instead of trusting a partial update.
 *
 * While the thread passes a signal of a locked stream to its caller, a mask hides the earlier
 * entries for the keys of that stream. They stay linked, because the stream's work continues
 * afterwards, and because a deadlock can involve them.
 */
final class ThreadLeases {

	/** Up to this number of leases, following the links is cheaper than an index. */
	private static final int FEW = 8;

	// Set to null when a thread has no leases, which is faster than removing the value
	// after each lock.
	private static final ThreadLocal<@Nullable ThreadLeases> CURRENT = new ThreadLocal<>();

	private volatile @Nullable Entry innermost;

	private volatile int size;

	/** The entries of each key, outermost first. Guarded by the monitor. */
	private @Nullable Map<LockKey, List<Entry>> index;

	/** The innermost mask. Only the thread itself uses it. */
	private @Nullable Mask mask;

	private ThreadLeases() {
	}

	private static ThreadLeases current() {
		ThreadLeases leases = CURRENT.get();
		if (leases == null) {
			leases = new ThreadLeases();
			CURRENT.set(leases);
		}
		return leases;
	}

	/** Makes a lease the innermost one of the current thread. */
	static Entry add(LockLease lease, boolean acquired) {
		ThreadLeases leases = current();
		Entry entry = new Entry(leases, lease, acquired);
		// May fail for lack of memory or stack space, and nothing would end the scope.
		entry.show();
		leases.link(entry);
		return entry;
	}

	/**
	 * Hides the entries that an emission withholds, until this thread closes the scope.
	 */
	static LockContext.Scope mask(Emission emission) {
		ThreadLeases leases = current();
		Mask outer = leases.mask;
		LockContext.Scope scope = () -> leases.replaceMask(outer);
		leases.replaceMask(new Mask(emission, outer));
		return scope;
	}

	/** Returns the innermost emission of the current thread that withholds a key. */
	static @Nullable Emission withholding(LockKey key) {
		ThreadLeases leases = CURRENT.get();
		return (leases != null) ? leases.withholding(key, /* after= */ null) : null;
	}

	private @Nullable Emission withholding(LockKey key, @Nullable Mask after) {
		for (Mask next = this.mask; next != null && next != after; next = next.outer) {
			if (next.emission.withheld(key) != null) {
				return next.emission;
			}
		}
		return null;
	}

	private void replaceMask(@Nullable Mask mask) {
		this.mask = mask;
		Entry entry = this.innermost;
		changed((entry != null) ? entry.mdc : Map.of());
	}

	/** Updates the thread's state after its visible entries have changed. */
	private void changed(Map<String, String> staleMdc) {
		Entry next = this.innermost;
		if (next == null && this.mask == null) {
			CURRENT.set(null);
		}
		if (!staleMdc.isEmpty()) {
			staleMdc.keySet().forEach(MDC::remove);
			while (next != null && !next.isVisible()) {
				next = next.outer;
			}
			if (next != null) {
				next.show();
			}
		}
	}

	/** Returns the innermost entry of the current thread, which may be hidden. */
	static @Nullable Entry innermost() {
		ThreadLeases leases = CURRENT.get();
		return (leases != null) ? leases.innermost : null;
	}

	/** Returns whether the current thread may have this number of visible entries. */
	static boolean mayHave(int count) {
		ThreadLeases leases = CURRENT.get();
		return (leases != null) ? (leases.size == count || leases.mask != null) : count == 0;
	}

	/** Returns the visible entries of the current thread for a key, innermost first. */
	static List<Entry> withKey(LockKey key) {
		List<Entry> entries = allWithKey(key);
		return (entries.isEmpty() || entries.get(0).leases.mask == null) ? entries
				: entries.stream().filter(Entry::isVisible).toList();
	}

	/** Does the same, and includes hidden entries. */
	static List<Entry> allWithKey(LockKey key) {
		ThreadLeases leases = CURRENT.get();
		if (leases == null) {
			return List.of();
		}
		if (leases.size > FEW) {
			return leases.lookUp(key);
		}
		List<Entry> found = new ArrayList<>(1);
		for (Entry entry = leases.innermost; entry != null; entry = entry.outer) {
			if (!entry.closed && Objects.equals(entry.lease.key(), key)) {
				found.add(entry);
			}
		}
		return found;
	}

	private synchronized List<Entry> lookUp(LockKey key) {
		Map<LockKey, List<Entry>> byKey = this.index;
		if (byKey == null) {
			byKey = new HashMap<>();
			for (Entry entry = this.innermost; entry != null; entry = entry.outer) {
				entriesOf(entry, byKey).add(0, entry);
			}
			this.index = byKey;
		}
		List<Entry> found = new ArrayList<>(byKey.getOrDefault(key, List.of()));
		Collections.reverse(found);
		return found;
	}

	private static List<Entry> entriesOf(Entry entry, Map<LockKey, List<Entry>> byKey) {
		return byKey.computeIfAbsent(entry.lease.key(), (key) -> new ArrayList<>(1));
	}

	private synchronized void link(Entry entry) {
		Map<LockKey, List<Entry>> byKey = this.index;
		if (byKey != null) {
			this.index = null;
			entriesOf(entry, byKey).add(entry);
			this.index = byKey;
		}
		Entry outer = this.innermost;
		entry.outer = outer;
		if (outer != null) {
			outer.inner = entry;
		}
		this.innermost = entry;
		this.size = this.size + 1;
	}

	/** Returns {@code false} if the entry was already closed. */
	private synchronized boolean unlink(Entry entry) {
		if (entry.closed) {
			return false;
		}
		entry.closed = true;
		Entry outer = entry.outer;
		if (entry.inner != null) {
			entry.inner.outer = outer;
		}
		else {
			this.innermost = outer;
		}
		if (outer != null) {
			outer.inner = entry.inner;
		}
		entry.inner = null;
		this.size = this.size - 1;
		Map<LockKey, List<Entry>> byKey = this.index;
		if (byKey != null) {
			this.index = null;
			List<Entry> entries = entriesOf(entry, byKey);
			entries.remove(entries.lastIndexOf(entry));
			if (entries.isEmpty()) {
				byKey.remove(entry.lease.key());
			}
			this.index = byKey;
		}
		return true;
	}

	/** An emission that is in progress on the thread. */
	private static final class Mask {

		private final Emission emission;

		private final @Nullable Mask outer;

		Mask(Emission emission, @Nullable Mask outer) {
			this.emission = emission;
			this.outer = outer;
		}

	}

	/** One attachment of a lease to a thread. */
	static final class Entry implements LockContext.Scope {

		final LockLease lease;

		/** Whether the thread has acquired the lease, as opposed to attached it. */
		final boolean acquired;

		volatile boolean section;

		private final ThreadLeases leases;

		private final Map<String, String> mdc;

		/** The innermost mask when this entry was added. Only later ones hide it. */
		private final @Nullable Mask addedUnder;

		private volatile @Nullable Entry outer;

		private @Nullable Entry inner;

		private volatile boolean closed;

		private Entry(ThreadLeases leases, LockLease lease, boolean acquired) {
			this.leases = leases;
			this.lease = lease;
			this.acquired = acquired;
			this.mdc = LeaseHooks.of(lease).mdc();
			this.addedUnder = leases.mask;
		}

		boolean isVisible() {
			return this.leases.mask == null || this.leases.withholding(this.lease.key(), this.addedUnder) == null;
		}

		/**
		 * Returns the first visible lease, from this one outward, that satisfies a
		 * condition.
		 */
		@Nullable LockLease find(Predicate<? super LockLease> condition) {
			for (Entry entry = this; entry != null; entry = entry.outer) {
				if (!entry.closed && entry.isVisible() && condition.test(entry.lease)) {
					return entry.lease;
				}
			}
			return null;
		}

		/** Returns the leases of the selected entries, from this one outward. */
		List<LockLease> leases(Predicate<Entry> selected) {
			List<LockLease> all = new ArrayList<>();
			for (Entry entry = this; entry != null; entry = entry.outer) {
				if (!entry.closed && selected.test(entry)) {
					all.add(entry.lease);
				}
			}
			return Collections.unmodifiableList(all);
		}

		/** Closes the later entries of some leases, unless this entry is closed. */
		void closeInner(List<LockLease> selected) {
			synchronized (this.leases) {
				Entry entry = this.inner;
				while (entry != null) {
					Entry next = entry.inner;
					if (selected.contains(entry.lease)) {
						entry.close();
					}
					entry = next;
				}
			}
		}

		private void show() {
			if (!this.mdc.isEmpty()) {
				this.mdc.forEach(MDC::put);
			}
		}

		@Override
		public void close() {
			if (this.leases.unlink(this) && CURRENT.get() == this.leases) {
				this.leases.changed(this.mdc);
			}
		}

	}

}
