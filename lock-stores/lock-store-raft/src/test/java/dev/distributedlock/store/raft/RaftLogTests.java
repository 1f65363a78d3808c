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
package dev.distributedlock.store.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RaftLog}, without peers.
 */
class RaftLogTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Test
	void errorDuringPeerStartupIsReported() {
		Path storage = mock(Path.class);
		given(storage.resolve(anyString())).willThrow(new NoClassDefFoundError("planned by test"));
		RaftLockStoreOptions options = RaftLockStoreOptions.builder("n1", List.of("n1=localhost:1"), storage).build();
		try (RaftLockStore store = new RaftLockStore(options)) {
			assertThat(store.probe().toCompletableFuture()).failsWithin(PATIENCE)
				.withThrowableThat()
				.havingRootCause()
				.isInstanceOf(NoClassDefFoundError.class);
		}
	}

	@Test
	void clockAdjustmentDoesNotAffectEntryTimestamps() {
		AtomicReference<Instant> time = new AtomicReference<>(Instant.ofEpochSecond(100));
		AtomicLong nanos = new AtomicLong(Long.MAX_VALUE);
		InstantSource clock = RaftLog.steadyClock(time::get, nanos::get);
		time.set(Instant.ofEpochSecond(4_000));
		nanos.addAndGet(Duration.ofSeconds(3).toNanos());
		assertThat(clock.millis()).isEqualTo(103_000);
	}

}
