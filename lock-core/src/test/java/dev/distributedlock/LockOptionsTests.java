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
package dev.distributedlock;

import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class LockOptionsTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	@Test
	void configuredNameWinsOverCodeAndCodeOverDefaults() {
		LockSettings settings = new LockSettings(LockOptions.builder().waitTime(SECOND).build(),
				Map.of("orders", LockOptions.builder().waitTime(SECOND.multipliedBy(2)).build()));
		LockOptions asked = LockOptions.builder()
			.waitTime(SECOND.multipliedBy(3))
			.leaseTime(SECOND.multipliedBy(4))
			.renew(false)
			.maxHold(Duration.ZERO)
			.maxKeys(100)
			.warnAfter(Duration.ofMinutes(5))
			.build();
		assertThat(settings.resolve("orders", asked)).isEqualTo(LockOptions.builder()
			.waitTime(SECOND.multipliedBy(2))
			.leaseTime(SECOND.multipliedBy(4))
			.renew(false)
			.maxHold(Duration.ZERO)
			.maxKeys(100)
			.warnAfter(Duration.ofMinutes(5))
			.build());
		assertThat(settings.resolve("other", asked)).isEqualTo(asked);
		assertThat(settings.resolve("other", LockOptions.NONE)).isEqualTo(LockOptions.builder()
			.waitTime(SECOND)
			.leaseTime(Duration.ofSeconds(30))
			.renew(true)
			.maxHold(Duration.ZERO)
			.maxKeys(100)
			.warnAfter(Duration.ofMinutes(5))
			.build());
	}

	@Test
	void leaseTimeOutOfRangeIsRejected() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> LockOptions.builder().leaseTime(Duration.ofNanos(500_000)).build())
			.withMessage("'leaseTime' must be between 10ms and 24h but was PT0.0005S");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> LockOptions.builder().leaseTime(Duration.ofSeconds(Long.MAX_VALUE)).build());
		assertThatIllegalArgumentException().isThrownBy(() -> LockOptions.builder().leaseTime(Duration.ZERO).build());
	}

	@Test
	void negativeWaitIsRejectedAndUnboundedWaitIsAccepted() {
		assertThatIllegalArgumentException().isThrownBy(() -> LockOptions.builder().waitTime(SECOND.negated()).build())
			.withMessage("'waitTime' must not be negative but was -1s");
		assertThat(LockRequest.of("orders").waitTime(Duration.ofSeconds(Long.MAX_VALUE)).options().waitTime())
			.isPositive();
	}

	@Test
	void requestNeedsAName() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new LockRequest(" ", LockKey.of("orders"), LockOptions.NONE));
	}

	@Test
	void limitShortensTheWaitAndNothingElse() {
		LockOptions options = LockOptions.builder()
			.waitTime(SECOND.multipliedBy(9))
			.leaseTime(SECOND)
			.renew(false)
			.build();
		assertThat(options.withWaitLimit(SECOND))
			.isEqualTo(LockOptions.builder().waitTime(SECOND).leaseTime(SECOND).renew(false).build());
		assertThat(LockOptions.NONE.withWaitLimit(SECOND).waitTime()).isEqualTo(SECOND);
		assertThat(options.withWaitLimit(SECOND.multipliedBy(10))).isSameAs(options);
		assertThatIllegalArgumentException().isThrownBy(() -> options.withWaitLimit(SECOND.negated()))
			.withMessageContaining("-1s");
	}

	@Test
	void requestHasTheNamesOfAnnotationAndPropertiesAndThoseOfBefore() {
		LockRequest request = LockRequest.of("orders")
			.waitTime(SECOND)
			.leaseTime(SECOND.multipliedBy(2))
			.renew(false)
			.maxHold(SECOND.multipliedBy(3))
			.holdAtLeast(SECOND);
		assertThat(request.options()).isEqualTo(LockOptions.builder()
			.waitTime(SECOND)
			.leaseTime(SECOND.multipliedBy(2))
			.renew(false)
			.maxHold(SECOND.multipliedBy(3))
			.holdAtLeast(SECOND)
			.build());
		assertThat(LockRequest.of("orders")
			.waitTime(SECOND)
			.leaseTime(SECOND.multipliedBy(2))
			.renew(false)
			.maxHold(SECOND.multipliedBy(3))
			.holdAtLeast(SECOND)).isEqualTo(request);
	}

}
