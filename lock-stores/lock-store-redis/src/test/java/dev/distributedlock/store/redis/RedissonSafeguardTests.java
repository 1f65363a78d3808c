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
package dev.distributedlock.store.redis;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.redisson.Redisson;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RedissonDemotedMaster} with a version of Redisson that has other
 * internals.
 */
@ExtendWith(OutputCaptureExtension.class)
class RedissonSafeguardTests {

	@Test
	void changeIsReportedOnce(CapturedOutput output) {
		Redisson changed = mock(Redisson.class, (call) -> {
			throw new NoSuchMethodError("changed");
		});
		RedissonDemotedMaster.leave(changed, "orders");
		assertThat(RedissonDemotedMaster.smallPoolHasWaiters(changed, RedissonNameMapper.DIRECT, "orders")).isFalse();
		assertThat(output).containsOnlyOnce("The internals of Redisson have changed");
	}

}
