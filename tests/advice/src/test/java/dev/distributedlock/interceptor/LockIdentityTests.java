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
package dev.distributedlock.interceptor;

import java.time.Duration;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the names, keys and options of the requests that annotated methods create.
 */
class LockIdentityTests {

	@Test
	void nameAndKeyAreOnePartEach() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			orders.nameAndKey(new Order("a:b"));
			assertThat(locks.last())
				.isEqualTo(new LockRequest("orders", LockKey.of("orders", "a:b"), LockOptions.NONE));
		});
	}

	@Test
	void keyAloneIsApplicationWideAndLabeledByItsMethod() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			orders.keyAlone(42);
			assertThat(locks.last().key()).isEqualTo(LockKey.of(42));
			assertThat(locks.last().name()).isEqualTo("Orders.keyAlone");
		});
	}

	@Test
	void nameAloneIsOneLock() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			orders.nameAlone();
			assertThat(locks.last().key()).isEqualTo(LockKey.of("nightly"));
			assertThat(locks.last().name()).isEqualTo("nightly");
		});
	}

	@Test
	void withoutNameOrKeyTheMethodIdentifiesTheLock() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			orders.neither("x");
			assertThat(locks.last().key()).isEqualTo(LockKey.of(Orders.class.getName() + ".neither"));
			assertThat(locks.last().name()).isEqualTo("Orders.neither");
		});
	}

	/** The class of the expression has a different name on each instance. */
	@Test
	void lambdaExpressionHasTheLockOfItsInterface() {
		LockedBeans.context().withBean(Job.class, () -> () -> {
		}).run((context) -> {
			context.getBean(Job.class).run();
			LockRequest request = ((RecordingLockRegistry) context.getBean(LockRegistry.class)).last();
			assertThat(request.key()).isEqualTo(LockKey.of(Job.class.getName() + ".run"));
			assertThat(request.name()).isEqualTo("Job.run");
		});
	}

	@Test
	void overloadsAreDistinguishedByParameterTypes() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			orders.overloaded("x");
			LockKey one = locks.last().key();
			orders.overloaded(1);
			assertThat(one).isEqualTo(LockKey.of(Orders.class.getName() + ".overloaded(java.lang.String)"));
			assertThat(locks.last().key()).isEqualTo(LockKey.of(Orders.class.getName() + ".overloaded(int)"));
			assertThat(locks.last().name()).isEqualTo("Orders.overloaded");
		});
	}

	@Test
	void placeholdersAreResolvedInNameAndDurations() {
		LockedBeans.with(LockedBeans.context().withPropertyValues("app.name=from-env", "app.wait=3s", "app.lease=PT1M"),
				Placeholders.class, Placeholders.class, (bean, locks) -> {
					bean.run();
					assertThat(locks.last()).isEqualTo(new LockRequest("from-env", LockKey.of("from-env"),
							LockOptions.builder()
								.waitTime(Duration.ofSeconds(3))
								.leaseTime(Duration.ofMinutes(1))
								.build()));
				});
	}

	@Test
	void durationsUseSimpleOrIsoFormat() {
		LockedBeans.with(Times.class, (times, locks) -> {
			times.simple();
			assertThat(locks.last().options()).isEqualTo(
					LockOptions.builder().waitTime(Duration.ofSeconds(5)).leaseTime(Duration.ofMillis(500)).build());
			times.iso();
			assertThat(locks.last().options()).isEqualTo(
					LockOptions.builder().waitTime(Duration.ofSeconds(5)).leaseTime(Duration.ofMinutes(2)).build());
			times.tryOnce();
			assertThat(locks.last().options()).isEqualTo(LockOptions.builder().waitTime(Duration.ZERO).build());
		});
	}

	record Order(String id) {
	}

	static class Orders {

		@DistributedLock(name = "orders", key = "#order.id")
		public void nameAndKey(Order order) {
		}

		@DistributedLock("#id")
		public void keyAlone(int id) {
		}

		@DistributedLock(name = "nightly")
		public void nameAlone() {
		}

		@DistributedLock
		public void neither(String argument) {
		}

		@DistributedLock
		public void overloaded(String argument) {
		}

		@DistributedLock
		public void overloaded(int argument) {
		}

	}

	interface Job {

		@DistributedLock
		void run();

	}

	static class Placeholders {

		@DistributedLock(name = "${app.name}", waitTime = "${app.wait}", leaseTime = "${app.lease}")
		public void run() {
		}

	}

	static class Times {

		@DistributedLock(waitTime = "5s", leaseTime = "500ms")
		public void simple() {
		}

		@DistributedLock(waitTime = "PT5S", leaseTime = "PT2M")
		public void iso() {
		}

		@DistributedLock(waitTime = "0")
		public void tryOnce() {
		}

	}

}
