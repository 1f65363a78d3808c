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

import dev.distributedlock.LockContext;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.CallContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for callers that hold a shared lock and then request it exclusively.
 */
class ReentryOfSharedLocksTests {

	private static final LockRequest WRITE = LockRequest.of("orders", 1)
		.waitTime(Duration.ZERO)
		.leaseTime(Duration.ofSeconds(30))
		.renew(false);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final DefaultLockRegistry registry = this.registries.create();

	@Test
	void sharedLockReleasedElsewhereDoesNotPreventItsCallerFromWriting() {
		LockLease reader = this.registry.acquireAsync(WRITE.shared()).toCompletableFuture().join();
		// As in a propagated context: the stage that held the lock has ended.
		try (LockContext.Scope scope = LockContext.attach(reader)) {
			reader.close();
			this.registry.acquire(WRITE).close();
			this.registry.acquireAsync(WRITE).toCompletableFuture().join().close();
		}
	}

	@Test
	void holderOfAPermitDoesNotGetTheLockExclusively() {
		try (LockLease permit = this.registry.acquire(WRITE.permits(3))) {
			assertThatExceptionOfType(LockDeadlockException.class).isThrownBy(() -> this.registry.acquire(WRITE));
			assertThatExceptionOfType(LockDeadlockException.class)
				.isThrownBy(() -> this.registry.acquire(WRITE.permits(2)));
		}
	}

	@Test
	void lostSharedLockIsReportedAsLostToACallerThatWantsToWrite() {
		LockLease reader = this.registry.acquire(WRITE.shared());
		CallContext.beginBlockingCall(reader);
		this.time.advance(Duration.ofSeconds(31));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> this.registry.acquire(WRITE));
		try (LockContext.Scope passed = LockContext.attach(reader)) {
			CompletableFuture<LockLease> writer = this.registry.acquireAsync(WRITE).toCompletableFuture();
			assertThat(writer).as("code still runs under it").isCompletedExceptionally();
		}
		assertThatExceptionOfType(LockLostException.class).isThrownBy(reader::close);
		assertThat(this.registry.held()).isEmpty();
		this.registry.acquire(WRITE).close();
	}

}
