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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.LeaseAccess.OwnHolder;
import dev.distributedlock.internal.call.LeaseAccess.Relation;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The leases of one thread. Knows which of them are hidden from the code that it runs
 * now.
 */
/*-
 * An entry is hidden while the thread runs code of another caller. It stays linked, because its
 * work continues afterwards, and because a deadlock can involve it. There are two ways in which a
 * thread comes to run such code:
 *
 * The library passes control to it, and opens a Frame there.
 *
 * A coroutine resumes an unconfined one, as by unlocking a Mutex. If that one has no lock, the
 * library is not called. But unconfined coroutines always run in an event loop of their thread,
 * and those that are resumed within the loop are queued. So a coroutine that was entered
 * within the loop is never interrupted by another. If it was entered outside and the loop is
 * running now, it is no longer the one that runs.
 *
 * Only the thread itself uses frames and adds entries. Any thread may close an entry.
 */
final class ThreadLeases {

	// Set to null when a thread has no leases, which is faster than removing the value
	// after each lock.
	private static final ThreadLocal<@Nullable ThreadLeases> CURRENT = new ThreadLocal<>();

	private final LeaseChain<Entry> running = new LeaseChain<>();

	/** Separate, because a transaction may have thousands, which a search visits last. */
	private final LeaseChain<Entry> ofTransactions = new LeaseChain<>();

	private @Nullable OpenFrame frame;

	/** The number of frames that were opened. */
	private long frames;

	private ThreadLeases() {
	}

	/** Returns the leases of the current thread, or {@code null} if it has none. */
	static @Nullable ThreadLeases find() {
		return CURRENT.get();
	}

	/** Returns the leases of the current thread, in order to add an entry or a frame. */
	static ThreadLeases current() {
		ThreadLeases leases = CURRENT.get();
		if (leases == null) {
			leases = new ThreadLeases();
			CURRENT.set(leases);
		}
		return leases;
	}

	private boolean isHidden(Entry entry, boolean inLoop) {
		if (entry.removed || (inLoop && !entry.sharedWithLoop)) {
			return true;
		}
		for (OpenFrame open = this.frame; open != null && open.number > entry.earlierFrames; open = open.outer) {
			if (open.frame.hides(entry.lease, entry.origin)) {
				return true;
			}
		}
		return false;
	}

	/** Returns whether an event loop runs on top of a coroutine. */
	private boolean isInLoop() {
		OpenFrame host = (this.frame != null) ? this.frame.loopHost : null;
		return host != null && host.loopIsRunning();
	}

	/**
	 * Returns the first visible lease that satisfies a condition, a transaction's last.
	 */
	@Nullable LockLease first(BiPredicate<LockLease, LeaseOrigin> condition) {
		Entry entry = firstEntry(condition);
		return (entry != null) ? entry.lease : null;
	}

	private @Nullable Entry firstEntry(BiPredicate<LockLease, LeaseOrigin> condition) {
		boolean inLoop = isInLoop();
		Entry entry = firstEntry(this.running, condition, inLoop);
		return (entry != null) ? entry : firstEntry(this.ofTransactions, condition, inLoop);
	}

	private @Nullable Entry firstEntry(LeaseChain<Entry> chain, BiPredicate<LockLease, LeaseOrigin> condition,
			boolean inLoop) {
		for (Entry entry = chain.innermost(); entry != null; entry = entry.outer) {
			if (!isHidden(entry, inLoop) && condition.test(entry.lease, entry.origin)) {
				return entry;
			}
		}
		return null;
	}

	/** Returns all such leases in the same order, each of them once. */
	List<LockLease> all(BiPredicate<LockLease, LeaseOrigin> condition) {
		Set<LockLease> all = new LinkedHashSet<>();
		first((lease, origin) -> {
			if (condition.test(lease, origin)) {
				all.add(lease);
			}
			return false;
		});
		return List.copyOf(all);
	}

	/**
	 * Returns the leases that stay held while a call of this thread waits, without
	 * listing them yet.
	 * @param blocking whether the thread itself waits. Otherwise only the leases of its
	 * coroutine count: other code may release its locks before the call has its own
	 * @return a supplier that any thread may call, or {@code null} if there are none
	 */
	@Nullable Supplier<List<LockLease>> heldDuringWait(boolean blocking) {
		if (blocking) {
			return hasEntries() ? this::includingHidden : null;
		}
		List<LockLease> ofCoroutine = ofCoroutine();
		return ofCoroutine.isEmpty() ? null : () -> ofCoroutine;
	}

	private boolean hasEntries() {
		return this.running.innermost() != null || this.ofTransactions.innermost() != null;
	}

	private List<LockLease> includingHidden() {
		List<LockLease> all = new ArrayList<>();
		for (LeaseChain<Entry> chain : List.of(this.running, this.ofTransactions)) {
			for (Entry entry = chain.innermost(); entry != null; entry = entry.outer) {
				if (!entry.removed) {
					all.add(entry.lease);
				}
			}
		}
		return all;
	}

	/** Returns the innermost entry that is not a transaction's. It may be hidden. */
	@Nullable Entry innermost() {
		return this.running.innermost();
	}

	/** Returns the entries for a key, including hidden ones, a transaction's last. */
	List<Entry> withKey(LockKey key) {
		List<Entry> entries = this.running.withKey(key);
		if (this.ofTransactions.innermost() != null) {
			entries.addAll(this.ofTransactions.withKey(key));
		}
		return entries;
	}

	/**
	 * Returns the holder of a key, if the thread is processing a signal of its stream.
	 */
	@Nullable OwnHolder ownStream(LockKey key) {
		for (OpenFrame open = this.frame; open != null; open = open.outer) {
			if (open.frame instanceof Frame.Signal signal) {
				LockLease lease = signal.stream().withheld(key);
				if (lease != null) {
					Emission stream = signal.stream();
					// A stream that has ended holds the lock only for its minimum hold
					// time,
					// so waiting for it is no deadlock.
					boolean running = stream.isRunning();
					return new OwnHolder(lease, Relation.STREAM, () -> running && stream.isRunning());
				}
			}
		}
		return null;
	}

	/** Returns the asynchronous call whose code runs now, if it is known. */
	@Nullable Call call() {
		OpenFrame innermost = this.frame;
		return (innermost != null && innermost.isCurrent(isInLoop())) ? innermost.frame.call() : null;
	}

	/** Returns the leases of the coroutine whose code runs now, if it has any. */
	private List<LockLease> ofCoroutine() {
		boolean inLoop = isInLoop();
		for (OpenFrame open = this.frame; open != null && open.isCurrent(inLoop); open = open.outer) {
			if (open.frame instanceof Frame.Coroutine coroutine) {
				return coroutine.enclosing().leases();
			}
		}
		return List.of();
	}

	/** Makes a lease the innermost one. */
	Entry add(LockLease lease, LeaseOrigin origin) {
		return add(lease, origin, isInLoop());
	}

	private Entry add(LockLease lease, LeaseOrigin origin, boolean inLoop) {
		Entry entry = new Entry(lease, origin, inLoop);
		if (origin != LeaseOrigin.TRANSACTION) {
			// May fail for lack of memory or stack space, and nothing would end the
			// scope.
			entry.show();
		}
		entry.chain.add(entry);
		return entry;
	}

	/**
	 * Opens a frame, and adds leases for as long as it is open.
	 * @param leases the leases, innermost first
	 * @return a scope that this thread must close
	 */
	LockContext.Scope open(Frame frame, List<LockLease> leases, LeaseOrigin origin) {
		OpenFrame open = new OpenFrame(frame, leases.size());
		this.frame = open;
		boolean opened = false;
		try {
			changed(innermostMdc());
			for (int i = leases.size() - 1; i >= 0; i--) {
				open.entries.add(add(leases.get(i), origin, open.inLoop || i < frame.leasesOfLoop()));
			}
			opened = true;
			return open;
		}
		finally {
			if (!opened) {
				// The next task of this thread would hold the locks, too.
				open.close();
			}
		}
	}

	private Map<String, String> innermostMdc() {
		Entry entry = this.running.innermost();
		entry = (entry != null) ? entry : this.ofTransactions.innermost();
		return (entry != null) ? entry.mdc : Map.of();
	}

	/** Updates the thread's state after its usable entries have changed. */
	private void changed(Map<String, String> staleMdc) {
		if (this.frame == null && !hasEntries()) {
			CURRENT.set(null);
		}
		if (!staleMdc.isEmpty()) {
			staleMdc.keySet().forEach(MDC::remove);
			Entry current = firstEntry((lease, origin) -> true);
			if (current != null) {
				current.show();
			}
		}
	}

	/** A frame that is on the stack. */
	private final class OpenFrame implements LockContext.Scope {

		private final Frame frame;

		private final @Nullable OpenFrame outer = ThreadLeases.this.frame;

		private final long number = ++ThreadLeases.this.frames;

		/** Whether it was opened in an event loop that runs on top of a coroutine. */
		private final boolean inLoop = isInLoop();

		/** The coroutine on top of which an event loop may start. */
		private final @Nullable OpenFrame loopHost;

		private final List<Entry> entries;

		/**
		 * Whether the loop on top of it has run a locked coroutine. Its own coroutine has
		 * then usually ended, and is only resuming its parent.
		 */
		private boolean continuedInLoop;

		private boolean closed;

		OpenFrame(Frame frame, int leases) {
			this.frame = frame;
			this.entries = (leases > 0) ? new ArrayList<>(leases) : List.of();
			OpenFrame host = (this.outer != null) ? this.outer.loopHost : null;
			if (host != null) {
				host.continuedInLoop |= this.inLoop;
			}
			boolean hosts = host == null && frame.unconfinedLoop() != null && !loopIsRunning();
			this.loopHost = hosts ? this : host;
		}

		/** Returns {@code false} if an event loop has interrupted its code. */
		private boolean isCurrent(boolean loopIsRunning) {
			return this.inLoop || !loopIsRunning;
		}

		private boolean loopIsRunning() {
			BooleanSupplier loop = this.frame.unconfinedLoop();
			return loop != null && loop.getAsBoolean();
		}

		// Closes later frames as well, or the next task of the thread would hold their
		// locks. The operator flowOn opens such a frame, and leaves it open when the
		// coroutine suspends (kotlinx.coroutines 1.11). It closes that frame only when
		// it has completed, possibly on another thread, where this method does nothing.
		@Override
		public void close() {
			if (CURRENT.get() != ThreadLeases.this || this.closed) {
				return;
			}
			for (OpenFrame open = ThreadLeases.this.frame; open != null && !this.closed; open = open.outer) {
				open.closed = true;
				open.entries.forEach(Entry::close);
			}
			ThreadLeases.this.frame = this.outer;
			changed(innermostMdc());
		}

	}

	/** One attachment of a lease to the thread. */
	final class Entry extends LeaseChain.Link<Entry> implements LockContext.Scope {

		/** Changes only from {@code ACQUIRED} to {@code BLOCKING_CALL}. */
		volatile LeaseOrigin origin;

		private final LeaseChain<Entry> chain;

		private final Map<String, String> mdc;

		/** The number of frames that were opened before it. Only later ones hide it. */
		private final long earlierFrames = ThreadLeases.this.frames;

		/** Whether the event loop on top of a coroutine does not hide it. */
		private final boolean sharedWithLoop;

		private Entry(LockLease lease, LeaseOrigin origin, boolean sharedWithLoop) {
			super(lease);
			this.origin = origin;
			this.chain = (origin == LeaseOrigin.TRANSACTION) ? ThreadLeases.this.ofTransactions
					: ThreadLeases.this.running;
			this.mdc = LeaseReports.of(lease).mdc();
			this.sharedWithLoop = sharedWithLoop;
		}

		boolean isHidden() {
			return ThreadLeases.this.isHidden(this, isInLoop());
		}

		/**
		 * Returns the holder of this entry, if it cannot continue before the current code
		 * has its lock.
		 * @param blocking whether that code blocks the thread while it waits
		 */
		@Nullable OwnHolder asOwnHolder(boolean blocking) {
			OpenFrame innermost = ThreadLeases.this.frame;
			if (innermost == null) {
				return null;
			}
			BooleanSupplier onTheStack = () -> !this.removed;
			if (innermost.isCurrent(isInLoop()) && innermost.frame instanceof Frame.Coroutine coroutine
					&& !coroutine.unconfined()) {
				return new OwnHolder(this.lease, Relation.RUN_BLOCKING, onTheStack);
			}
			boolean mayHaveEnded = innermost.loopHost != null && innermost.loopHost.continuedInLoop;
			return (blocking && !mayHaveEnded) ? new OwnHolder(this.lease, Relation.RESUMED, onTheStack) : null;
		}

		private void show() {
			if (!this.mdc.isEmpty()) {
				this.mdc.forEach(MDC::put);
			}
		}

		@Override
		public void close() {
			if (this.chain.remove(this) && CURRENT.get() == ThreadLeases.this) {
				changed(this.mdc);
			}
		}

	}

}
