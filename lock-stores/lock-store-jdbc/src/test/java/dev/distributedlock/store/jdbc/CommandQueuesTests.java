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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CommandQueuesTests {

	private final CommandQueues queues = new CommandQueues();

	@Test
	void requestedWorkersTakeEveryCommand() {
		for (int seed = 0; seed < 20; seed++) {
			RandomGenerator random = new SplittableRandom(seed);
			int requested = 0;
			int taken = 0;
			for (int i = 0; i < 1_000; i++) {
				requested += this.queues.add(release(random.nextInt(600))) ? 1 : 0;
				if (requested > 0 && random.nextInt(150) == 0) {
					requested--;
					taken += this.queues.take(Urgency.RELEASE).size();
				}
			}
			for (int i = 0; i < requested; i++) {
				taken += this.queues.take(Urgency.RELEASE).size();
			}
			assertThat(taken).as("seed %d", seed).isEqualTo(1_000);
		}
	}

	@Test
	void laneHasOneWorkerAndItsReleaseDoesNotWaitForItsAttempt() {
		Release release = release(1);
		Attempt attempt = new Attempt(new AcquireCommand(release.key, "next", "shop", Duration.ofMinutes(1), true),
				false);
		assertThat(this.queues.openLane(release.id)).isTrue();
		assertThat(this.queues.addToLane(attempt) || this.queues.addToLane(release)).isFalse();
		assertThat(this.queues.leaveLane(release.id)).containsExactly(Urgency.RELEASE, Urgency.ATTEMPT);
		assertThat(this.queues.takeFromLane(release.id, Urgency.RELEASE)).containsExactly(release);
		assertThat(this.queues.takeFromLane(release.id, Urgency.ATTEMPT)).isEmpty();
		assertThat(this.queues.leaveLane(release.id)).containsExactly(Urgency.ATTEMPT);
		assertThat(this.queues.takeFromLane(release.id, Urgency.ATTEMPT)).containsExactly(attempt);
		assertThat(this.queues.leaveLane(release.id)).isEmpty();
		assertThat(this.queues.hasLane(release.id)).isFalse();
	}

	@Test
	void attemptOfAReaderIsNotOvertakenButSharesTheWriteOfAllCommandsInItsLane() {
		Release release = release(1);
		Attempt attempt = new Attempt(
				new AcquireCommand(release.key, "next", "shop", Duration.ofMinutes(1), true, 1, LockRequest.SHARED),
				false);
		this.queues.addToLane(attempt);
		this.queues.addToLane(release);
		assertThat(this.queues.size()).isEqualTo(2);
		assertThat(this.queues.takeFromLane(release.id, Urgency.RELEASE)).containsExactly(release, attempt);
		assertThat(this.queues.leaveLane(release.id)).isEmpty();
	}

	private static Release release(int key) {
		return new Release(LockKey.of("orders", key), "owner", LockStore.ANY_GRANT);
	}

}
