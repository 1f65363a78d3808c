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
package dev.distributedlock.autoconfigure;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.actuate.endpoint.LocksEndpoint;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointAutoConfiguration;
import dev.distributedlock.autoconfigure.health.LockHealthContributorAutoConfiguration;
import dev.distributedlock.autoconfigure.observation.LockMetricsAutoConfiguration;
import dev.distributedlock.health.LockHealthIndicator;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.web.LockExceptionHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests that an application whose keys are personal data does not reveal them anywhere.
 */
@ExtendWith(OutputCaptureExtension.class)
class KeysAreNotShownIntegrationTests {

	private static final String PERSON = "alice@example.org";

	private final RedisServer server = RedisServer.shared();

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
				DistributedLockAopAutoConfiguration.class, MetricsAutoConfiguration.class,
				CompositeMeterRegistryAutoConfiguration.class, LockMetricsAutoConfiguration.class,
				LocksEndpointAutoConfiguration.class, LockHealthContributorAutoConfiguration.class))
		.withBean(SimpleMeterRegistry.class, SimpleMeterRegistry::new)
		.withBean(Accounts.class)
		.withPropertyValues("spring.data.redis.url=" + this.server.url(),
				"distributed-lock.key-prefix=" + this.keys.prefix(), "management.endpoints.web.exposure.include=locks",
				"management.endpoints.jmx.exposure.include=locks",
				// The first connection is slow on a busy machine.
				"distributed-lock.command-timeout=5s", "distributed-lock.redis.connect-timeout=5s");

	@Test
	void keyOfABusyLockIsNotShown(CapturedOutput output) {
		this.application.run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			accounts.change(PERSON, () -> {
				StringBuilder shown = new StringBuilder(views(context));
				Thread other = new Thread(() -> shown
					.append(shownOf(catchThrowableOfType(LockBusyException.class, () -> accounts.change(PERSON, () -> {
					})))));
				other.start();
				join(other);
				assertThat(shown).contains("sha256/").doesNotContain(PERSON);
			});
		});
		assertThat(output).doesNotContain(PERSON);
	}

	@Test
	void keyOfALockThatRedisCannotUseIsNotShown(CapturedOutput output) {
		this.application.run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			accounts.change(PERSON, this::spoil);
			DistributedLockException failure = catchThrowableOfType(LockStoreException.class,
					() -> accounts.change(PERSON, () -> {
					}));
			this.server.send("DEL", lockInRedis());
			assertThat(shownOf(failure)).contains("WRONGTYPE", "sha256/").doesNotContain(PERSON);
		});
		assertThat(output).contains("WRONGTYPE").doesNotContain(PERSON);
	}

	/** Replaces the lock with other data. */
	private void spoil() {
		String lock = lockInRedis();
		this.server.send("DEL", lock);
		this.server.send("SADD", lock, "x");
	}

	private String lockInRedis() {
		List<?> keys = (List<?>) Objects
			.requireNonNull(this.server.send("KEYS", this.keys.prefix() + ":*:lock:accounts:" + PERSON));
		return (String) keys.get(0);
	}

	private static String views(AssertableApplicationContext context) {
		return context.getBean(SimpleMeterRegistry.class).getMetersAsString()
				+ context.getBean(LocksEndpoint.class).locks(null, null, null, null, null)
				+ context.getBean(LocksEndpoint.class).holder("accounts", PERSON, null)
				+ context.getBean(LockHealthIndicator.class).health();
	}

	private static String shownOf(Throwable failure) {
		String trace = Throwables.getStackTrace(failure);
		return trace + new LockExceptionHandler(true, Stream.empty()).respond((DistributedLockException) failure);
	}

	private static void join(Thread thread) {
		try {
			thread.join();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static class Accounts {

		@DistributedLock(name = "accounts", key = "#owner", waitTime = "0s")
		void change(String owner, Runnable work) {
			work.run();
		}

	}

}
