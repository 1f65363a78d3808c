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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the engine keeps thousands of locks on a record store whose server stalls or
 * is far away. The server has three times the capacity that batched renewals need, which
 * is too little for single ones.
 */
@Tag("merge")
class CatchingUpTests {

	private static final int LOCKS = 10_000;

	private final SimulatedRecords world = new SimulatedRecords(1);

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.world.instance(Duration.ZERO))
		.ticker(this.world)
		.shutdownTimeout(Duration.ZERO)
		.build();

	private List<LockLease> leases = List.of();

	@BeforeEach
	void acquireOverOneRenewalPeriod() {
		// Each failed renewal is logged.
		LoggingSystem.get(getClass().getClassLoader()).setLogLevel("dev.distributedlock", LogLevel.ERROR);
		List<CompletionStage<LockLease>> calls = new ArrayList<>();
		while (calls.size() < LOCKS) {
			for (int i = 0; i < LOCKS / 100; i++) {
				calls.add(this.registry
					.acquireAsync(LockRequest.of("orders", calls.size()).leaseTime(RecordLockStore.DEFAULT_LEASE)));
			}
			this.world.advance(Duration.ofMillis(33));
		}
		this.leases = calls.stream().map((call) -> call.toCompletableFuture().join()).toList();
		this.world.timePerRequest = Duration.ofNanos(700_000);
		this.world.timePerWrite = Duration.ofNanos(100_000);
	}

	@AfterEach
	void restoreLogging() {
		LoggingSystem.get(getClass().getClassLoader()).setLogLevel("dev.distributedlock", null);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1_900, 3_500, 4_500 })
	void stallCostsNoLockAndFewRequests(int millis) {
		int normal = requestsOfOneLease();
		this.world.stall(Duration.ofMillis(millis));
		int catchingUp = requestsOfOneLease();
		assertThat(lost()).isZero();
		assertThat(catchingUp).isLessThan(normal * 3 / 2);
	}

	@Test
	void distantServerCostsNoLock() {
		this.world.delay = () -> Duration.ofMillis(150);
		this.world.advance(Duration.ofSeconds(20));
		assertThat(lost()).isZero();
	}

	private int requestsOfOneLease() {
		this.world.requests = 0;
		this.world.advance(RecordLockStore.DEFAULT_LEASE);
		return this.world.requests;
	}

	private long lost() {
		return this.leases.stream().filter((lease) -> !lease.isValid()).count();
	}

}
