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
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.SimulatedCallers.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for locks whose version another program advances.
 */
class OwnGrantsTests {

	private static final LockKey KEY = SimulatedCallers.KEY;

	private final SimulatedRecords world = new SimulatedRecords(1);

	private static CompletionStage<AcquireResult> acquire(LockStore store, String owner) {
		return store.acquire(new AcquireCommand(KEY, owner, "shop", Duration.ofHours(1), false));
	}

	private long token(CompletionStage<AcquireResult> attempt) {
		return ((Acquired) this.world.await(attempt)).token();
	}

	@Test
	void grantThatWasNotUsedForMinutesKeepsItsToken() {
		this.world.expires = true;
		LockStore store = this.world.instance(Duration.ZERO);
		long token = token(acquire(store, "first"));
		this.world.touch(KEY);
		this.world.advance(Duration.ofMinutes(10));
		assertThat(this.world.await(store.release(KEY, "first", token))).isTrue();
	}

	@Test
	void laterVersionMayBeSeenBeforeTheResponseToTheWrite() {
		LockStore store = this.world.instance(Duration.ZERO);
		this.world.delay = () -> Duration.ofMillis(100);
		CompletionStage<AcquireResult> attempt = acquire(store, "first");
		this.world.advance(Duration.ofMillis(110));
		this.world.touch(KEY);
		this.world.delay = () -> Duration.ofMillis(1);
		assertThat(this.world.await(store.holder(KEY))).isPresent();
		assertThat(this.world.await(store.release(KEY, "first", token(attempt)))).isTrue();
	}

	@Test
	void tokenOfAnEarlierGrantDoesNotReleaseALaterOne() {
		LockStore store = this.world.instance(Duration.ZERO);
		long earlier = token(acquire(store, "same"));
		this.world.await(store.release(KEY, "same", earlier));
		long later = token(acquire(store, "same"));
		this.world.touch(KEY);
		assertThat(this.world.await(store.release(KEY, "same", earlier))).isFalse();
		assertThat(this.world.await(store.release(KEY, "same", later))).isTrue();
	}

	@ParameterizedTest
	@MethodSource("modesAndVersions")
	void contendedLockIsNeverLost(int maxHolders, long version) {
		this.world.revision = version;
		this.world.delay = () -> Duration.ofMillis(1 + this.world.random.nextInt(10));
		this.world.every(Duration.ofMillis(150).toNanos(), () -> this.world.touch(KEY));
		SimulatedCallers callers = new SimulatedCallers(this.world);
		for (Instance instance : callers.start(3)) {
			instance.loop(1, Duration.ofMillis(200));
			for (int i = 0; i < 10; i++) {
				instance.loop(maxHolders, Duration.ofMillis(200));
			}
		}
		this.world.advance(Duration.ofMinutes(1));
		assertThat(callers.violations).isEmpty();
		assertThat(callers.failures).isZero();
		assertThat(callers.served).hasSizeGreaterThan(100);
	}

	static Stream<Arguments> modesAndVersions() {
		return Stream.of(1, 3, LockRequest.SHARED)
			.flatMap((maxHolders) -> Stream.of(0L, 1_798_000_000_000_000_000L)
				.map((version) -> Arguments.of(maxHolders, version)));
	}

}
