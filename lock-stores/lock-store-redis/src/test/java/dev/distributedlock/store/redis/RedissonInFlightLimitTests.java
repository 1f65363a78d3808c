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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.store.CommandDeadline;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedissonInFlightLimit}. Each begins with the limit reached.
 */
class RedissonInFlightLimitTests {

	private final AtomicLong now = new AtomicLong(42);

	private final List<ScriptCall> inFlight = new ArrayList<>();

	private final List<String> answered = new ArrayList<>();

	private final List<String> failed = new ArrayList<>();

	private boolean answersImmediately;

	private boolean poolHasWaiters;

	private final RedissonInFlightLimit limit = new RedissonInFlightLimit((call) -> {
		if (this.answersImmediately) {
			call.response().accept(List.of(), null);
		}
		else {
			this.inFlight.add(call);
		}
	}, (call) -> this.poolHasWaiters, this.now::get);

	@BeforeEach
	void reachTheLimit() {
		for (int i = 0; i < RedissonInFlightLimit.MAX_IN_FLIGHT; i++) {
			send(LockScript.TAKE, "early");
		}
	}

	@Test
	void eachResponseAdmitsOneCallAndRenewalsComeFirst() {
		send(LockScript.TAKE, "take");
		send(LockScript.RELEASE, "release");
		send(LockScript.RENEW, "renew");
		for (String expected : List.of("renew", "take", "release")) {
			answerOne();
			assertThat(this.inFlight).hasSize(RedissonInFlightLimit.MAX_IN_FLIGHT);
			assertThat(this.inFlight.get(RedissonInFlightLimit.MAX_IN_FLIGHT - 1).keys()).containsExactly(expected);
		}
	}

	@Test
	void fewCallsAreSentWhileCommandsWaitForAConnection() {
		this.poolHasWaiters = true;
		for (int i = 0; i < RedissonInFlightLimit.MAX_IN_FLIGHT; i++) {
			send(LockScript.TAKE, "late");
			send(LockScript.RELEASE, "late");
			answerOne();
		}
		assertThat(this.inFlight).hasSize(RedissonInFlightLimit.ALWAYS_ADMITTED);
		this.poolHasWaiters = false;
		answerOne();
		assertThat(this.inFlight).hasSize(RedissonInFlightLimit.MAX_IN_FLIGHT);
	}

	@Test
	void callsThatAreAnsweredImmediatelyDoNotOverflowTheStack() {
		for (int i = 0; i < 50_000; i++) {
			send(LockScript.RELEASE, "late");
		}
		this.answersImmediately = true;
		answerOne();
		assertThat(this.answered.size()).isEqualTo(50_001);
	}

	@Test
	void overdueCallsFailWithoutBeingSent() {
		send(LockScript.TAKE, "old");
		this.now.addAndGet(Duration.ofSeconds(10).toNanos());
		new CommandDeadline() {
			@Override
			public boolean hasPassed() {
				return true;
			}
		}.applyTo(() -> send(LockScript.TAKE, "abandoned"));
		send(LockScript.TAKE, "wanted");
		this.answersImmediately = true;
		answerOne();
		assertThat(this.failed).containsExactly("old", "abandoned");
		assertThat(this.answered).containsExactly("early", "wanted");
	}

	private String send(LockScript script, String key) {
		this.limit.send(new ScriptCall(script, List.of(key), new String[0],
				(reply, failure) -> ((failure != null) ? this.failed : this.answered).add(key)));
		return key;
	}

	private void answerOne() {
		this.inFlight.remove(0).response().accept(List.of(), null);
	}

}
