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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * Records what the application has done with its locks since the last reset.
 */
final class LockHistory implements LockListener {

	@GuardedBy("this")
	private final List<Entry> entries = new ArrayList<>();

	private final List<LockRejection> rejections = new CopyOnWriteArrayList<>();

	private final List<LockRequest> waiting = new CopyOnWriteArrayList<>();

	private final List<String> closedElsewhere = new CopyOnWriteArrayList<>();

	@Override
	public void waitStarted(LockRequest request) {
		this.waiting.add(request);
	}

	@Override
	public void waitEnded(LockRequest request) {
		this.waiting.remove(request);
	}

	@Override
	public synchronized void acquired(LockLease lease, Duration waited) {
		this.entries.add(new Entry(lease, Thread.currentThread(), waited));
	}

	@Override
	public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
		this.rejections.add(new LockRejection(request.name(), request.key(), failure, waited));
	}

	@Override
	public synchronized void ended(LockLease lease, Duration held, Outcome outcome) {
		this.entries.stream().filter((entry) -> entry.isOf(lease)).forEach((entry) -> entry.outcome = outcome);
	}

	@Override
	public void closedElsewhere(LockLease lease, String acquirer, String closer) {
		this.closedElsewhere
			.add("lock '" + lease.name() + "', acquired by thread '" + acquirer + "' and closed by '" + closer + "'");
	}

	/**
	 * Returns the leases that another thread closed without their being detached, for use
	 * in messages.
	 */
	List<String> closedElsewhere() {
		return this.closedElsewhere.stream().distinct().toList();
	}

	synchronized List<LockUse> uses() {
		return this.entries.stream().map(Entry::use).toList();
	}

	List<LockRejection> rejections() {
		return List.copyOf(this.rejections);
	}

	List<LockRequest> waiting() {
		return List.copyOf(this.waiting);
	}

	/** Returns the leases that are held, excluding nested acquisitions. */
	synchronized List<LockLease> leases() {
		return this.entries.stream().filter(Entry::isHeld).map((entry) -> entry.lease).toList();
	}

	/**
	 * Returns the leases that are held by the current thread or by a thread that has
	 * ended, and will not be released.
	 */
	synchronized List<LockLease> forgotten() {
		return this.entries.stream()
			.filter((entry) -> entry.isHeld()
					// A lease that was acquired asynchronously belongs to no thread.
					&& !entry.thread.getName().startsWith("distributed-lock-future-")
					&& (entry.thread == Thread.currentThread() || !entry.thread.isAlive()))
			.map((entry) -> entry.lease)
			.toList();
	}

	/** Removes the finished uses. */
	synchronized void clear() {
		this.entries.removeIf((entry) -> !entry.isHeld());
		this.rejections.clear();
		this.closedElsewhere.clear();
	}

	private static final class Entry {

		private final LockLease lease;

		private final Thread thread;

		private final Duration waited;

		private @Nullable Outcome outcome;

		private Entry(LockLease lease, Thread thread, Duration waited) {
			this.lease = lease;
			this.thread = thread;
			this.waited = waited;
		}

		private boolean isOf(LockLease other) {
			return this.lease.token() == other.token() && this.lease.key().equals(other.key());
		}

		private boolean isHeld() {
			return this.outcome == null;
		}

		private LockUse use() {
			return new LockUse(this.lease.name(), this.lease.key(), this.lease.token(), this.thread.getName(),
					this.waited, Optional.ofNullable(this.outcome));
		}

	}

}
