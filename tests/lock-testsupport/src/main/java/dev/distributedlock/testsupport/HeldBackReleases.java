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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;

/**
 * An in-memory store that completes releases only when a test tells it to.
 */
public final class HeldBackReleases implements LockStore {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final List<Runnable> heldBack = new ArrayList<>();

	@Override
	public String name() {
		return "held-back";
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return this.store.acquire(command);
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return this.store.renew(key, owner, token, lease);
	}

	@Override
	public synchronized CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		CompletableFuture<Boolean> answer = new CompletableFuture<>();
		this.heldBack.add(() -> this.store.release(key, owner, token).thenAccept(answer::complete));
		return answer;
	}

	/**
	 * Returns the number of pending releases.
	 * @return the number
	 */
	public synchronized int size() {
		return this.heldBack.size();
	}

	/** Completes all pending releases. */
	public void deliver() {
		List<Runnable> due;
		synchronized (this) {
			due = List.copyOf(this.heldBack);
			this.heldBack.clear();
		}
		due.forEach(Runnable::run);
	}

	/**
	 * Returns how many locks are held.
	 * @return the number
	 */
	public int locks() {
		return this.store.size();
	}

}
