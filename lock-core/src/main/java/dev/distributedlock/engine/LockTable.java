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
package dev.distributedlock.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

/**
 * The locks that the callers of one registry hold or wait for. Thread-safe.
 */
final class LockTable {

	private final ConcurrentHashMap<Object, LocalLock> locks = new ConcurrentHashMap<>();

	private final LockFactory factory;

	private final OwnerIds owners;

	private final Heartbeat heartbeat;

	private volatile boolean closed;

	LockTable(LockFactory factory, OwnerIds owners, Heartbeat heartbeat) {
		this.factory = factory;
		this.owners = owners;
		this.heartbeat = heartbeat;
	}

	/** Adds a caller to the line of its lock, which is created if necessary. */
	void join(Waiter waiter) {
		LockKey key = waiter.key();
		Object id = waiter.call.bypassesLocalQueue() ? this.owners.next() : key;
		while (waiter.lock == null) {
			LocalLock lock = this.locks.computeIfAbsent(id, (missing) -> this.factory.newLock(key, id));
			this.heartbeat.start();
			lock.dispatch((now, effects) -> {
				if (!lock.removed) {
					lock.join(waiter, now, effects);
				}
			});
		}
	}

	void remove(LocalLock lock) {
		this.locks.remove(lock.id, lock);
	}

	/** Asks the store again for a lock, because it may be free. */
	void wake(LockKey key) {
		LocalLock lock = this.locks.get(key);
		if (lock != null) {
			lock.dispatch(lock::wake);
		}
	}

	/** Returns the lock that an owner may belong to. */
	@Nullable LocalLock find(LockKey key, String owner) {
		LocalLock unshared = this.locks.get(owner);
		return (unshared != null) ? unshared : this.locks.get(key);
	}

	/** Returns whether the line for a key has a holder or a waiter. */
	boolean isWanted(LockKey key) {
		LocalLock lock = this.locks.get(key);
		return lock != null && lock.isWanted();
	}

	/** Returns a live view of all locks. */
	Collection<LocalLock> all() {
		return this.locks.values();
	}

	List<CriticalSection> sections() {
		List<CriticalSection> sections = new ArrayList<>();
		all().forEach((lock) -> {
			synchronized (lock) {
				sections.addAll(lock.sections());
			}
		});
		return sections;
	}

	List<Waiter> waiters() {
		List<Waiter> waiters = new ArrayList<>();
		all().forEach((lock) -> {
			synchronized (lock) {
				waiters.addAll(lock.waiters);
			}
		});
		return waiters;
	}

	/** Stops all locks from being granted. Their holders are not affected. */
	void close() {
		this.closed = true;
	}

	boolean isClosed() {
		return this.closed;
	}

}
