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

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.log.SimulatedLog;
import dev.distributedlock.store.memory.InMemoryLockStore;

/**
 * The store of a simulated cluster: the in-memory store, with a clock that can jump, or a
 * log, whose leaders can change. Records all owners that were ever granted a lock.
 */
final class SimulatedStore implements StoreUnderTest {

	private final VirtualTime time;

	private final LockStore store;

	private final Map<String, LockKey> owners = new HashMap<>();

	private long step;

	private int commands;

	/**
	 * The latest time at which the store may have forgotten a grant or ended it early.
	 */
	private long lastFault = Long.MIN_VALUE;

	SimulatedStore(VirtualTime time, boolean log) {
		this.time = time;
		this.store = log ? new SimulatedLog(time::now)
				: new InMemoryLockStore(this::nanos, () -> Instant.ofEpochSecond(0, this.time.now()));
		this.store.subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				SimulatedStore.this.owners.put(grant.owner(), grant.key());
			}

		});
	}

	private long nanos() {
		return this.time.now() + this.step;
	}

	/** Returns whether the commands of a node arrive in order, and only once. */
	boolean isLog() {
		return this.store instanceof SimulatedLog;
	}

	LockStore store() {
		return this.store;
	}

	/** Counts a command of a node. */
	void received() {
		this.commands++;
	}

	int commands() {
		return this.commands;
	}

	@Override
	public LockStore connect(SimulatedNode node, HistoryChecks checks) {
		return new SimulatedLine(this.time, this, node, checks);
	}

	@Override
	public long lastFault(LockKey key) {
		return this.lastFault;
	}

	AcquireResult acquire(AcquireCommand command) {
		AcquireResult result = now(this.store.acquire(command));
		if (result instanceof AcquireResult.Acquired) {
			this.owners.put(command.owner(), command.key());
		}
		return result;
	}

	LockStore.Exchange exchange(String previous, long token, AcquireCommand command) {
		LockStore.Exchange result = now(this.store.exchange(previous, token, command));
		if (result.next() instanceof AcquireResult.Acquired) {
			this.owners.put(command.owner(), command.key());
		}
		return result;
	}

	boolean renew(LockKey key, String owner, long token, Duration lease) {
		return now(this.store.renew(key, owner, token, lease));
	}

	boolean release(LockKey key, String owner, long token) {
		return now(this.store.release(key, owner, token));
	}

	/**
	 * Uses a renewal, which never shortens a lease.
	 */
	@Override
	public boolean holds(LockKey key, String owner) {
		return renew(key, owner, LockStore.ANY_GRANT, Duration.ofNanos(1));
	}

	@Override
	public long remaining(LockKey key) {
		return now(this.store.holder(key)).map(LockHolder::remaining).orElse(Duration.ZERO).toNanos();
	}

	@Override
	public boolean isFree(LockKey key) {
		return now(this.store.holder(key)).isEmpty();
	}

	@Override
	public void forEachHeld(BiConsumer<LockKey, String> action) {
		Iterator<Map.Entry<String, LockKey>> known = this.owners.entrySet().iterator();
		while (known.hasNext()) {
			Map.Entry<String, LockKey> entry = known.next();
			if (holds(entry.getValue(), entry.getKey())) {
				action.accept(entry.getValue(), entry.getKey());
			}
			else {
				known.remove();
			}
		}
	}

	@Override
	public int size() {
		return (this.store instanceof SimulatedLog log) ? log.size() : ((InMemoryLockStore) this.store).size();
	}

	/** Deletes all data. */
	void clear() {
		if (this.store instanceof SimulatedLog log) {
			log.clear();
		}
		else {
			((InMemoryLockStore) this.store).clear();
		}
		this.lastFault = this.time.now();
	}

	/** Ends the locks of an instance, as the end of a session does. */
	void endSession(String instance) {
		new HashMap<>(this.owners).forEach((owner, key) -> {
			if (owner.startsWith(instance)) {
				release(key, owner, LockStore.ANY_GRANT);
			}
		});
		this.lastFault = this.time.now();
	}

	/**
	 * Moves the clock forward. In a log, the next leader's clock differs by that, which
	 * no lease may notice.
	 */
	void jump(long nanos) {
		if (this.store instanceof SimulatedLog log) {
			log.elect(TimeUnit.NANOSECONDS.toMillis(this.time.random.nextBoolean() ? nanos : -nanos));
		}
		else {
			this.step += nanos;
			this.lastFault = this.time.now();
		}
	}

	private static <T> T now(CompletionStage<T> answer) {
		return answer.toCompletableFuture().join();
	}

}
