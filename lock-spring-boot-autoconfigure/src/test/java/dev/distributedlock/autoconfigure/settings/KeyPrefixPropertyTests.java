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
package dev.distributedlock.autoconfigure.settings;

import java.time.Duration;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code distributed-lock.key-prefix} in a store that several applications use.
 */
class KeyPrefixPropertyTests {

	private static final LockRequest CLEANUP = LockRequest.of("cleanup").waitTime(Duration.ZERO);

	private final InMemoryLockStore memory = new InMemoryLockStore();

	@Test
	void applicationsWithOtherPrefixesDoNotExcludeEachOther() {
		application(new Shared(), "billing").run((billing) -> application(new Shared(), "shipping")
			.run((shipping) -> application(new Shared(), "billing").run((second) -> {
				try (LockLease first = acquire(billing); LockLease other = acquire(shipping)) {
					assertThat(first.isValid()).isTrue();
					assertThat(other.isValid()).isTrue();
					assertThat(second.getBean(LockRegistry.class).tryAcquire(CLEANUP)).isEmpty();
				}
			})));
	}

	@Test
	void keysAreStoredAsTheyAreByDefaultAndInStoresWithAPrefixOfTheirOwn() {
		assertStores(application(new Shared(), "lock"), "cleanup");
		assertStores(application(this.memory, "billing"), "cleanup");
	}

	@ParameterizedTest
	@CsvSource({ ", billing, :billing:cleanup", "billing, billing, :billing:cleanup", "billing, lock, :billing:cleanup",
			"billing, shipping, :billing:cleanup", "lock, shipping, cleanup" })
	void propertyAppliesToAStoreBeanUnlessItsPrefixIsSetInCode(String inCode, String property, String storedKey) {
		assertStores(application((inCode != null) ? new Shared().withKeyPrefix(inCode) : new Shared(), property),
				storedKey);
	}

	@Test
	void secondPrefixInCodeReplacesTheFirst() {
		assertStores(application(new Shared().withKeyPrefix("shipping").withKeyPrefix("billing"), "lock"),
				":billing:cleanup");
	}

	@Test
	void prefixThatCannotBeReplacedIsNeitherIgnoredNorDoubled() {
		LockStore decorator = new DelegatingLockStore(new Shared().withKeyPrefix("shipping")) {
		};
		assertThatExceptionOfType(UnsupportedOperationException.class)
			.isThrownBy(() -> decorator.withKeyPrefix("billing"))
			.withMessageContainingAll("'billing'", "constructor");
		assertStores(application(decorator, "billing"), ":shipping:cleanup");
	}

	private void assertStores(ApplicationContextRunner application, String key) {
		application.run((context) -> {
			try (LockLease lease = acquire(context)) {
				assertThat(this.memory.holder(LockKey.parse(key)).toCompletableFuture().join())
					.hasValueSatisfying((holder) -> assertThat(holder.token()).isEqualTo(lease.token()));
			}
		});
	}

	@Test
	void blankPrefixFailsAtStartup() {
		application(new Shared(), " ").run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContaining("distributed-lock.key-prefix")
			.hasMessageContaining("must not be blank"));
	}

	private static LockLease acquire(ApplicationContext context) {
		return context.getBean(LockRegistry.class).acquire(CLEANUP);
	}

	private static ApplicationContextRunner application(LockStore store, String prefix) {
		return new ApplicationContextRunner().withBean(LockStore.class, () -> store)
			.withPropertyValues("distributed-lock.key-prefix=" + prefix)
			.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class));
	}

	/**
	 * A store for several applications, such as a table, which one of them must not
	 * close.
	 */
	private final class Shared extends DelegatingLockStore {

		Shared() {
			super(KeyPrefixPropertyTests.this.memory);
		}

		@Override
		public StoreTraits traits() {
			return StoreTraits.of(StoreFeature.HOLDER);
		}

		@Override
		public void close() {
		}

	}

}
