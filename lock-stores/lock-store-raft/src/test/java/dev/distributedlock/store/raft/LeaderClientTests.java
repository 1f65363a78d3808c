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

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderClient}, with unavailable peers.
 */
class LeaderClientTests {

	/** A client reports its failures under a lock that sending needs as well. */
	@Test
	@Timeout(value = 300, threadMode = ThreadMode.SEPARATE_THREAD)
	void entriesFailWhileOthersAreSent() {
		RaftLockStoreOptions options = RaftPeers.create(1).options(0).responseTimeout(Duration.ofMillis(50)).build();
		AtomicInteger failures = new AtomicInteger();
		try (LeaderClient client = new LeaderClient(options)) {
			while (failures.get() < 20_000) {
				CompletionStage<?> ignored = client.send(new byte[10]).whenComplete((taken, failure) -> {
					// Without a cause there were too many, and no client was asked.
					if (failure instanceof LockStoreException known && known.getCause() != null) {
						failures.incrementAndGet();
					}
				});
			}
		}
	}

	/** An Error, such as an OutOfMemoryError, has the same effect. */
	@Test
	void entryThatCannotBeSentDoesNotCountAsInFlight() {
		try (LeaderClient client = new LeaderClient(RaftPeers.create(1).options(0).build())) {
			for (int i = 0; i < 4_000; i++) {
				assertThat(client.send(null).toCompletableFuture()).isCompletedExceptionally();
			}
			assertThat(client.send(new byte[10]).toCompletableFuture()).as("sent").isNotDone();
		}
	}

}
