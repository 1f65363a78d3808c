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
package dev.distributedlock.migration;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments of an application that uses a lock registry of Spring Integration.
 */
class SpringIntegrationTests {

	@Test
	void onlyTheReleaseWithBothLocksLosesNoUpdate() {
		try (Deployment deployment = new Deployment()) {
			LettuceConnectionFactory connections = new LettuceConnectionFactory(deployment.redis().host(),
					deployment.redis().port());
			connections.start();
			try {
				LongConsumer before = start(deployment, connections)::before;
				LongConsumer both = start(deployment, connections)::both;
				LongConsumer after = start(deployment, connections)::after;
				assertThat(deployment.storedOf20(before, both)).isEqualTo(20);
				assertThat(deployment.storedOf20(both, after)).isEqualTo(20);
				assertThat(deployment.storedOf20(before, after)).isEqualTo(10);
			}
			finally {
				connections.destroy();
			}
		}
	}

	private static Releases start(Deployment deployment, LettuceConnectionFactory connections) {
		ConfigurableApplicationContext instance = deployment.start();
		return new Releases(new RedisLockRegistry(connections, "coupon"), instance.getBean(LockOperations.class),
				instance.getBean(Coupons.class));
	}

	private record Releases(RedisLockRegistry registry, LockOperations locks, Coupons coupons) {

		void before(long id) {
			try {
				// tag::before[]
				this.registry.executeLocked(String.valueOf(id), Duration.ofSeconds(30), () -> this.coupons.issue(id));
				// end::before[]
			}
			catch (InterruptedException | TimeoutException ex) {
				throw new IllegalStateException(ex);
			}
		}

		void both(long id) {
			try {
				// tag::both[]
				LockRequest request = LockRequest.of("coupon", id).waitTime(Duration.ofSeconds(30));
				this.locks.run(request, (lease) -> this.registry.executeLocked(String.valueOf(id),
						Duration.ofSeconds(30), () -> this.coupons.issue(id)));
				// end::both[]
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

		void after(long id) {
			// tag::after[]
			LockRequest request = LockRequest.of("coupon", id).waitTime(Duration.ofSeconds(30));
			this.locks.run(request, (lease) -> this.coupons.issue(id));
			// end::after[]
		}

	}

}
