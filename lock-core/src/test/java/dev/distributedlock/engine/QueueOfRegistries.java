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
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three registries whose callers wait in the queue of one store.
 */
abstract class QueueOfRegistries {

	static final Duration PATIENCE = Duration.ofSeconds(10);

	static final LockRequest ORDER = LockRequest.of("orders", 1)
		.waitTime(Duration.ofSeconds(60))
		.leaseTime(Duration.ofSeconds(30))
		.renew(false);

	@RegisterExtension
	final Registries registries = new Registries();

	final ManualTime time = this.registries.time;

	final InMemoryLockStore store = this.registries.store;

	final FaultyStore line = this.registries.line;

	final DefaultLockRegistry here;

	final DefaultLockRegistry there;

	final DefaultLockRegistry strict;

	/**
	 * Creates the registries.
	 * @param handOver how long they may hand a grant over
	 */
	QueueOfRegistries(Duration handOver) {
		this.here = registry(32, handOver);
		this.there = registry(32, handOver);
		this.strict = registry(0, handOver);
	}

	private DefaultLockRegistry registry(int maxPasses, Duration handOver) {
		return this.registries.create((builder) -> builder.handOver(maxPasses, handOver));
	}

	static CompletableFuture<LockLease> acquire(DefaultLockRegistry node) {
		return node.acquireAsync(ORDER).toCompletableFuture();
	}

}
