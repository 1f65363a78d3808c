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
package dev.distributedlock.autoconfigure.observation;

import java.util.List;
import java.util.Map;

import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.observation.LockMetrics;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.FixedLocks;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockMetricsAutoConfiguration}.
 */
class LockMetricsAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
				CompositeMeterRegistryAutoConfiguration.class, LockMetricsAutoConfiguration.class));

	private final ApplicationContextRunner withLocks = this.runner.withBean(FixedLocks.class)
		.withBean(SimpleMeterRegistry.class, SimpleMeterRegistry::new);

	@Test
	void declaredAndConfiguredLocksHaveMetersAtStartup() {
		this.withLocks
			.withBean(LockDefinitions.class,
					() -> () -> List.of(new LockDefinition("orders", "OrderService.pay", "#id", LockOptions.NONE,
							new LockDefinition.Behavior(1, false, "THROW"))))
			.withBean(LockSettings.class, () -> new LockSettings(LockOptions.NONE, Map.of("stock", LockOptions.NONE)))
			.run((context) -> {
				assertThat(context).hasSingleBean(LockMetrics.class).hasBean("dev.distributedlock.metrics");
				MeterRegistry registry = context.getBean(MeterRegistry.class);
				for (String name : List.of("orders", "stock")) {
					assertThat(registry.get("distributed.lock.attempts")
						.tags("lock.name", name, "lock.store", "fixed", "outcome", "timeout")
						.counter()
						.count()).isZero();
				}
			});
	}

	@Test
	void locksDeclaredLateDuringStartupHaveMeters() {
		LateDefinitions late = new LateDefinitions();
		this.withLocks.withBean(LockDefinitions.class, () -> late)
			.run((context) -> assertThat(context.getBean(MeterRegistry.class)
				.find("distributed.lock.active")
				.tag("lock.name", "late-2")
				.gauge()).as("asked %s times", late.asked).isNotNull());
	}

	@Test
	void leadersAreVisible() {
		try (DefaultLockRegistry locks = DefaultLockRegistry.builder(new InMemoryLockStore()).build()) {
			this.withLocks.withBean(LeaderElection.class, () -> new LeaderElection(locks, "feed")).run((context) -> {
				Gauge leader = context.getBean(MeterRegistry.class)
					.get("distributed.lock.leader")
					.tag("lock.name", "feed")
					.gauge();
				assertThat(leader.value()).isZero();
				context.getBean(LeaderElection.class).start();
				Awaitility.await("the only instance leads").until(() -> leader.value() == 1);
			});
		}
	}

	@Test
	void userBeanWins() {
		LockMetrics own = new LockMetrics(() -> "own", List::of);
		this.withLocks.withBean("own", LockMetrics.class, () -> own)
			.run((context) -> assertThat(context.getBean(LockMetrics.class)).isSameAs(own));
	}

	@Test
	void metersCanBeDisabledWithBootProperties() {
		this.withLocks.withPropertyValues("management.metrics.enable.distributed.lock=false")
			.withBean(LockSettings.class, () -> new LockSettings(LockOptions.NONE, Map.of("stock", LockOptions.NONE)))
			.run((context) -> assertThat(context.getBean(SimpleMeterRegistry.class).getMeters()).isEmpty());
	}

	@Test
	void withoutLocksThereAreNoMeters() {
		this.runner.withBean(SimpleMeterRegistry.class, SimpleMeterRegistry::new)
			.run((context) -> assertThat(context.getBean(MeterRegistry.class).getMeters()).isEmpty());
	}

	@Test
	void withoutMeterRegistryThereAreNoMeters() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LockMetricsAutoConfiguration.class))
			.withBean(FixedLocks.class)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockMetrics.class));
	}

	@Test
	void withoutMicrometerThereAreNoMeters() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LockMetricsAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("io.micrometer"))
			.withBean(FixedLocks.class)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("dev.distributedlock.metrics"));
	}

	/** Returns one more lock on each call. */
	private static final class LateDefinitions implements LockDefinitions {

		private int asked;

		@Override
		public List<LockDefinition> all() {
			this.asked++;
			return List.of(new LockDefinition("late-" + this.asked, "LateService.run", "", LockOptions.NONE,
					new LockDefinition.Behavior(1, false, "THROW")));
		}

	}

}
