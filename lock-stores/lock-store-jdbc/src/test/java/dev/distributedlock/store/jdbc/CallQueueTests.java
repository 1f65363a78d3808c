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

import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.store.CommandDeadline;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallQueue}, with three workers.
 */
class CallQueueTests {

	private final CallQueue queue = new CallQueue(3);

	private long number;

	@ParameterizedTest
	@EnumSource(names = { "LOOKUP", "ATTEMPT" })
	void overtakenCallGoesBeforeFurtherReleases(Urgency urgency) {
		add(urgency, Urgency.RELEASE, Urgency.RELEASE);
		assertThat(take()).isEqualTo(Urgency.RELEASE);
		assertThat(take(Urgency.RELEASE)).isEqualTo(urgency);
	}

	@Test
	void overtakenCallsGetOneWorkerAtATime() {
		add(Urgency.ATTEMPT, Urgency.ATTEMPT, Urgency.RELEASE, Urgency.RELEASE);
		take();
		assertThat(take()).isEqualTo(Urgency.ATTEMPT);
		assertThat(take(Urgency.ATTEMPT)).isEqualTo(Urgency.RELEASE);
		assertThat(take(Urgency.ATTEMPT)).isNull();
	}

	@Test
	void overtakenCallLeavesTheLastWorkerToRenewals() {
		add(Urgency.ATTEMPT, Urgency.RELEASE);
		take();
		assertThat(take(Urgency.RELEASE, Urgency.LOOKUP)).isNull();
		add(Urgency.RENEWAL);
		assertThat(take(Urgency.RELEASE, Urgency.LOOKUP)).isEqualTo(Urgency.RENEWAL);
	}

	@ParameterizedTest
	@EnumSource(names = { "RENEWAL", "LANE_RENEWAL" })
	void overtakenCallWaitsForRenewals(Urgency renewal) {
		add(Urgency.ATTEMPT, Urgency.RELEASE, Urgency.RELEASE);
		take();
		add(renewal);
		assertThat(take()).isEqualTo(renewal);
		assertThat(take()).isEqualTo(Urgency.ATTEMPT);
	}

	@Test
	void attemptThatNothingHasOvertakenLeavesTwoWorkers() {
		add(Urgency.RELEASE, Urgency.ATTEMPT);
		take();
		assertThat(take(Urgency.RELEASE)).isNull();
		assertThat(take()).isEqualTo(Urgency.ATTEMPT);
	}

	private void add(Urgency... urgencies) {
		for (Urgency urgency : urgencies) {
			this.queue.add(new SqlCall<>(urgency, this.number++, (connection) -> true, CommandDeadline.NONE,
					new CompletableFuture<>(), /* background= */ false, /* retried= */ false));
		}
	}

	private @Nullable Urgency take(Urgency... running) {
		SqlCall<?> call = this.queue.take(List.of(running));
		return (call != null) ? call.urgency() : null;
	}

}
