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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.memory.InMemoryLockStore;

/**
 * A lock held by another instance of the application. The other instance renews it until
 * the lock is {@linkplain #release() released} or the instance {@linkplain #crash()
 * crashes}.
 */
public final class RemoteHolder implements AutoCloseable {

	/** The name of the other instance, as shown in messages and by the endpoint. */
	public static final String INSTANCE = "elsewhere";

	/** How long the lock lasts after the other instance has crashed. */
	public static final Duration LEASE = Duration.ofSeconds(30);

	private static final AtomicInteger numbers = new AtomicInteger();

	private final InMemoryLockStore store;

	private final TestTime time;

	private final LockKey key;

	private final String owner = INSTANCE + "-" + numbers.incrementAndGet();

	private final long token;

	private volatile boolean renewed = true;

	RemoteHolder(InMemoryLockStore store, TestTime time, LockRequest request) {
		this.store = store;
		this.time = time;
		this.key = request.key();
		AcquireResult result = await(store.acquire(new AcquireCommand(this.key, this.owner, INSTANCE, LEASE,
				/* waiting= */ false, 1, request.maxHolders())));
		if (!(result instanceof AcquireResult.Acquired acquired)) {
			LockHolder holder = ((AcquireResult.Denied) result).holder();
			throw new IllegalStateException("Lock '" + this.key.value() + "' cannot be held elsewhere: it is held by '"
					+ ((holder != null) ? holder.instance() : "somebody") + "'");
		}
		this.token = acquired.token();
		renewLater();
	}

	private void renewLater() {
		this.time.elsewhereAfter(LEASE.dividedBy(3), () -> {
			if (this.renewed && await(this.store.renew(this.key, this.owner, this.token, LEASE))) {
				renewLater();
			}
		});
	}

	/**
	 * Returns the identity of the lock.
	 * @return the key
	 */
	public LockKey key() {
		return this.key;
	}

	/**
	 * Returns the fencing token that the other instance was given.
	 * @return the token
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Releases the lock, so that a waiting caller can get it. Further calls have no
	 * effect.
	 */
	public void release() {
		this.renewed = false;
		await(this.store.release(this.key, this.owner, this.token));
	}

	/**
	 * Simulates a crash of the other instance. The lock is not released and remains held
	 * for the rest of its {@linkplain #LEASE lease}; see
	 * {@link TestLocks#advance(Duration)}.
	 */
	public void crash() {
		this.renewed = false;
	}

	/** Releases the lock. */
	@Override
	public void close() {
		release();
	}

	private static <T> T await(CompletionStage<T> stage) {
		// The in-memory store responds immediately.
		CompletableFuture<T> response = stage.toCompletableFuture();
		return response.join();
	}

	@Override
	public String toString() {
		return "RemoteHolder['" + this.key.value() + "', token " + this.token + "]";
	}

}
