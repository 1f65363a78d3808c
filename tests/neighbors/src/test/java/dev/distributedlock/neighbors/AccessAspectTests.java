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
package dev.distributedlock.neighbors;

import dev.distributedlock.idempotency.Idempotent;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for what the guides say about access checks in aspects of idempotent methods. */
class AccessAspectTests {

	@Test
	void replayIsCheckedOnlyByAnAspectWithAnOrder() {
		try (ConfigurableApplicationContext context = Applications.with(Payments.class, Unordered.class, Early.class)
			.run()) {
			Payments payments = context.getBean(Payments.class);
			String receipt = payments.pay("first");
			context.getBean(Unordered.class).blocked = true;
			assertThatExceptionOfType(SecurityException.class).isThrownBy(() -> payments.pay("second"));
			assertThat(payments.pay("first")).isEqualTo(receipt);
			context.getBean(Early.class).blocked = true;
			assertThatExceptionOfType(SecurityException.class).isThrownBy(() -> payments.pay("first"));
		}
	}

	static class Payments {

		@Transactional
		@Idempotent(name = "payments", key = "#key")
		public String pay(String key) {
			return "paid " + key;
		}

	}

	abstract static class AccessCheck {

		boolean blocked;

		@Before("bean(*Payments) && execution(* pay(..))")
		public void check() {
			if (this.blocked) {
				throw new SecurityException("blocked");
			}
		}

	}

	@Aspect
	static class Unordered extends AccessCheck {

	}

	@Aspect
	@Order(0)
	static class Early extends AccessCheck {

	}

}
