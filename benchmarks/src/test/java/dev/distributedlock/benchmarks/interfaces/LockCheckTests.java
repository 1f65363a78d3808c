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
package dev.distributedlock.benchmarks.interfaces;

import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link LockCheck}, with calls that do not lock properly.
 */
class LockCheckTests {

	private final Set<String> server = new HashSet<>();

	private final Work work = new Work(new JdbcTemplate());

	private final Call locking = (number, thread) -> {
		this.server.add("lock");
		this.work.run();
		this.server.clear();
	};

	@Test
	void callThatHoldsItsLockPasses() throws Exception {
		verify(Api.ANNOTATION, 1, this.locking);
	}

	@Test
	void callWithoutALockFails() {
		assertThatIllegalStateException()
			.isThrownBy(() -> verify(Api.ANNOTATION, 1, (number, thread) -> this.work.run()))
			.withMessageContaining("0 of 1");
	}

	@Test
	void callWithTooFewLocksFails() {
		assertThatIllegalStateException().isThrownBy(() -> verify(Api.KEYS, 10, this.locking))
			.withMessageContaining("1 of 10");
	}

	@Test
	void idempotentCallThatRunsAgainFails() {
		assertThatIllegalStateException().isThrownBy(() -> verify(Api.IDEMPOTENT, 2, this.locking))
			.withMessageContaining("2 times");
	}

	private void verify(Api api, int size, Call call) throws Exception {
		new LockCheck(this.work, (any) -> Set.copyOf(this.server)).verify(new Workload(api, size, Inputs.TUNING), call,
				1);
	}

}
