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
package dev.distributedlock.autoconfigure.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.actuate.endpoint.LockRevocation;
import dev.distributedlock.actuate.endpoint.LocksEndpoint;
import dev.distributedlock.actuate.endpoint.LocksEndpointWebExtension;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.FixedLocks;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LocksEndpointAutoConfiguration}.
 */
class LocksEndpointAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LocksEndpointAutoConfiguration.class))
		.withBean(FixedLocks.class);

	private final ApplicationContextRunner exposed = this.runner
		.withPropertyValues("management.endpoints.web.exposure.include=locks");

	@Test
	void exposedEndpointExists() {
		this.exposed.run((context) -> assertThat(context).hasBean("dev.distributedlock.locksEndpoint")
			.hasSingleBean(LocksEndpointWebExtension.class));
	}

	@Test
	void endpointThatIsNotExposedDoesNotExist() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(LocksEndpoint.class)
			.doesNotHaveBean(LocksEndpointWebExtension.class));
	}

	@Test
	void accessPropertyDisablesEndpoint() {
		this.exposed.withPropertyValues("management.endpoint.locks.access=NONE")
			.run((context) -> assertThat(context).doesNotHaveBean(LocksEndpoint.class));
	}

	@Test
	void userBeanWins() {
		FixedLocks locks = new FixedLocks();
		LocksEndpoint own = new LocksEndpoint(locks, locks, new LockSettings(LockOptions.NONE, Map.of()), List::of,
				List::of, null, Show.NEVER, new LockRevocation(false, locks, LockKeyDisplay.PLAIN, (event) -> {
				}));
		this.exposed.withBean("own", LocksEndpoint.class, () -> own)
			.run((context) -> assertThat(context.getBean(LocksEndpoint.class)).isSameAs(own));
	}

	@Test
	void withoutLocksThereIsNoEndpoint() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LocksEndpointAutoConfiguration.class))
			.withPropertyValues("management.endpoints.web.exposure.include=locks")
			.run((context) -> assertThat(context).doesNotHaveBean(LocksEndpoint.class));
	}

	@Test
	void revocationIsAuditedWithoutTheKeyOfAnUnnamedLock() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class, LocksEndpointAutoConfiguration.class))
			.withPropertyValues("management.endpoints.web.exposure.include=locks", "distributed-lock.store=in-memory",
					"distributed-lock.revocation.enabled=true")
			.run((context) -> {
				List<ApplicationEvent> events = new ArrayList<>();
				context.addApplicationListener(events::add);
				AcquireResult.Acquired grant = (AcquireResult.Acquired) context.getBean(LockStore.class)
					.acquire(new AcquireCommand(LockKey.of("alice"), "owner", "shop-2", Duration.ofMinutes(1), false))
					.toCompletableFuture()
					.join();
				context.getBean(LocksEndpoint.class).revoke("alice", grant.token(), null, null);
				assertThat(events).singleElement()
					.isInstanceOfSatisfying(AuditApplicationEvent.class,
							(event) -> assertThat(event.getAuditEvent()).asString()
								.contains("shop-2")
								.doesNotContain("alice"));
			});
	}

}
