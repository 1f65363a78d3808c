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
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a lock which its store does not support fails at startup. Other stores do
 * not matter.
 */
class StoreSupportCheckTests {

	private final ApplicationContextRunner simple = new ApplicationContextRunner()
		.withUserConfiguration(SimpleStoreConfiguration.class)
		.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
				DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class));

	@Test
	void unsupportedFeatureFailsAtStartup() {
		LockedBeans.startFails(this.simple, Readers.class, "mode = SHARED", "Readers.run()", "'simple'",
				"distributed-lock.store");
		LockedBeans.startFails(this.simple, Counted.class, "permits = 4", "'simple'");
		LockedBeans.startFails(this.simple, Fair.class, "fair = true", "'simple'");
		this.simple.withBean(Plain.class).run((context) -> {
			assertThat(context).hasNotFailed();
			context.getBean(Plain.class).run();
		});
	}

	@Test
	void unsupportedDurationsFailAtStartup() {
		ApplicationContextRunner bounded = new ApplicationContextRunner().withUserConfiguration(BoundedStore.class)
			.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class));
		LockedBeans.startFails(bounded, Brief.class, "Brief.run()", "the lock 'brief'", "lease of 1s",
				"at least 2s and at most 5m", "change its durations");
		bounded.withBean(Plain.class).run((context) -> assertThat(context).hasNotFailed());
		this.simple.withBean(Brief.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void errorsOfDifferentKindsAreReportedTogether() {
		LockedBeans.startFails(this.simple, Wrong.class, "Wrong.run()", "mode = SHARED", "Wrong.hold()", "maxHold",
				"2 methods cannot be locked");
	}

	static class Readers {

		@DistributedLock(mode = LockMode.SHARED, name = "n")
		public void run() {
		}

	}

	static class Brief {

		@DistributedLock(name = "brief", leaseTime = "1s")
		public void run() {
		}

	}

	static class Wrong {

		@DistributedLock(mode = LockMode.SHARED, name = "n")
		public void run() {
		}

		@DistributedLock(name = "m", holdAtLeast = "10s", maxHold = "5s")
		public void hold() {
		}

	}

	static class Counted {

		@DistributedLock(name = "n", permits = 4)
		public void run() {
		}

	}

	static class Fair {

		@DistributedLock(name = "n", fair = true)
		public void run() {
		}

	}

	static class Plain {

		@DistributedLock(name = "n")
		public void run() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class BoundedStore {

		@Bean
		LockStore bounded() {
			return new SimpleStore(StoreTraits.builder().leases(Duration.ofSeconds(2), Duration.ofMinutes(5)).build());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class SimpleStoreConfiguration {

		@Bean
		LockStore simple() {
			return new SimpleStore();
		}

	}

	/** A store with the mandatory features only. */
	private static final class SimpleStore implements LockStore {

		private final InMemoryLockStore store = new InMemoryLockStore();

		private final StoreTraits traits;

		SimpleStore() {
			this(StoreTraits.PLAIN);
		}

		SimpleStore(StoreTraits traits) {
			this.traits = traits;
		}

		@Override
		public String name() {
			return "simple";
		}

		@Override
		public StoreTraits traits() {
			return this.traits;
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return this.store.acquire(command);
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return this.store.renew(key, owner, token, lease);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return this.store.release(key, owner, token);
		}

	}

}
