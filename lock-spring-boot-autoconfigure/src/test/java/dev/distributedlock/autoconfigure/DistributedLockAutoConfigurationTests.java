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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.Ticker;
import dev.distributedlock.autoconfigure.store.DisabledLocksAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

@ExtendWith(OutputCaptureExtension.class)
class DistributedLockAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
				InMemoryLockStoreAutoConfiguration.class, DisabledLocksAutoConfiguration.class));

	private final ApplicationContextRunner inMemory = this.runner
		.withPropertyValues("distributed-lock.store=in-memory");

	@Test
	void registryAndOperationsLockOnTheChosenStore() {
		this.inMemory.run((context) -> {
			LockRegistry registry = context.getBean(LockRegistry.class);
			context.getBean(LockOperations.class).execute(LockRequest.of("orders", 42), (lease) -> {
				assertThat(context.getBean(InMemoryLockStore.class).size()).isOne();
				return null;
			});
			assertThat(registry).isInstanceOf(LockMonitor.class);
		});
	}

	@Test
	void propertiesReachTheSettings() {
		this.inMemory
			.withPropertyValues("distributed-lock.defaults.wait-time=3s", "distributed-lock.defaults.renew=false",
					"distributed-lock.locks.orders.lease-time=7s", "distributed-lock.locks.orders.max-hold=10m",
					"distributed-lock.locks.orders.max-waiting=7", "distributed-lock.defaults.max-keys=8",
					"distributed-lock.locks[a.b].wait-time=9s")
			.run((context) -> {
				LockSettings settings = context.getBean(LockSettings.class);
				assertThat(settings.resolve("orders", LockOptions.NONE)).isEqualTo(LockOptions.builder()
					.waitTime(Duration.ofSeconds(3))
					.leaseTime(Duration.ofSeconds(7))
					.renew(false)
					.maxHold(Duration.ofMinutes(10))
					.maxWaiting(7)
					.maxKeys(8)
					.warnAfter(Duration.ofHours(2))
					.build());
				assertThat(settings.resolve("a.b", LockOptions.NONE).waitTime()).isEqualTo(Duration.ofSeconds(9));
			});
	}

	@Test
	void instanceNameIsComposedOrConfigured() {
		this.inMemory.withPropertyValues("spring.application.name=shop")
			.run((context) -> assertThat(holder(context)).startsWith("shop@")
				.endsWith("/" + ProcessHandle.current().pid()));
		this.inMemory.withPropertyValues("distributed-lock.instance-name=inventory-7")
			.run((context) -> assertThat(holder(context)).isEqualTo("inventory-7"));
	}

	private static String holder(ApplicationContext context) {
		LockRequest request = LockRequest.of("orders", 42);
		try (LockLease lease = context.getBean(LockRegistry.class).acquire(request)) {
			return context.getBean(LockMonitor.class).findHolder(lease.key()).orElseThrow().instance();
		}
	}

	@Test
	void usersBeansWin() {
		this.inMemory.withUserConfiguration(OwnBeans.class).run((context) -> {
			assertThat(context).hasSingleBean(LockStore.class).hasSingleBean(LockRegistry.class);
			assertThat(context.getBean(LockRegistry.class)).isNotInstanceOf(LockMonitor.class);
			assertThat(context.getBean(LockStore.class)).isSameAs(context.getBean("ownStore"));
		});
	}

	@Test
	void userDefinedClockIsUsed() {
		AtomicLong ahead = new AtomicLong();
		Ticker clock = () -> Ticker.system().nanos() + ahead.get();
		this.inMemory.withBean(Ticker.class, () -> clock).run((context) -> {
			LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42));
			assertThat(lease.isValid()).isTrue();
			ahead.set(Duration.ofMinutes(1).toNanos());
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		});
	}

	@Test
	void listenersAreNotified() {
		StringBuilder told = new StringBuilder();
		this.inMemory.withBean(LockListener.class, () -> new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				told.append(lease.name());
			}

		}).run((context) -> context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42)).close());
		assertThat(told).hasToString("orders");
	}

	@Test
	void storeIsNeverChosenSilently() {
		this.runner.withClassLoader(new FilteredClassLoader("redis.clients")).run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("'redis'", "distributed-lock.store");
			assertThat(analysis.getAction()).contains("dev.distributedlock:lock-spring-boot-starter");
		});
	}

	@Test
	void failureWithOnlyJedisNamesTheClientToAdd() {
		this.runner.withClassLoader(new FilteredClassLoader("org.redisson", "io.lettuce")).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("Jedis");
			assertThat(analysis.getAction()).contains("dev.distributedlock:lock-spring-boot-starter",
					"io.lettuce:lettuce-core");
		});
	}

	@Test
	void unknownStoreIsNamedWithTheKnownOnes() {
		this.runner.withPropertyValues("distributed-lock.store=reddis").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("'reddis'", "did you mean 'redis'?");
			assertThat(analysis.getAction()).contains("in-memory", "jdbc", "redis");
		});
	}

	@Test
	void invalidValueIsReportedWithItsProperty() {
		this.inMemory.withPropertyValues("distributed-lock.locks.orders.lease-time=1ms")
			.run((context) -> assertThat(context.getStartupFailure())
				.hasStackTraceContaining("'distributed-lock.locks.orders'")
				.rootCause()
				.hasMessageContaining("'leaseTime' must be between 10ms and 24h but was 1ms"));
		this.inMemory.withPropertyValues("distributed-lock.command-timeout=0")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("distributed-lock.command-timeout"));
		this.inMemory.withPropertyValues("distributed-lock.defaults.max-hold=-1s")
			.run((context) -> assertThat(context.getStartupFailure())
				.hasStackTraceContaining("'distributed-lock.defaults'")
				.rootCause()
				.hasMessageContaining("'maxHold' must be between"));
		this.inMemory.withPropertyValues("distributed-lock.hand-over.max-passes=1001")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("distributed-lock.hand-over.max-passes")
				.hasMessageContaining("between 0 and 1000"));
		this.inMemory.withPropertyValues("distributed-lock.hand-over.max-time=0")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("distributed-lock.hand-over.max-time"));
	}

	/** With other values, the conditions would silently omit the advice. */
	@ParameterizedTest
	@ValueSource(strings = { "distributed-lock.enabled", "distributed-lock.events.enabled" })
	void switchMustBeTrueOrFalseAlsoWithARegistryOfTheApplication(String property) {
		this.inMemory.withPropertyValues(property + "=yes")
			.withBean(RecordingLockRegistry.class)
			.run((context) -> assertThat(context.getStartupFailure()).hasMessageContainingAll(property,
					"true or false"));
	}

	/** Not even the one that the application defines, which may be down. */
	@Test
	void disabledLocksUseNoStoreAndLogAWarning(CapturedOutput output) {
		InMemoryLockStore own = new InMemoryLockStore();
		this.runner.withPropertyValues("distributed-lock.enabled=false")
			.withBean("own", LockStore.class, () -> own)
			.run((context) -> context.getBean(LockOperations.class).execute(LockRequest.of("orders", 42), (lease) -> {
				assertThat(own.size()).isZero();
				return null;
			}));
		assertThat(output).containsOnlyOnce("distributed-lock.enabled is false");
	}

	@Test
	void closedContextGrantsNothingMoreAndLeavesNoThread() {
		LockRegistry[] registry = new LockRegistry[1];
		this.inMemory.run((context) -> {
			registry[0] = context.getBean(LockRegistry.class);
			registry[0].acquire(LockRequest.of("orders", 42)).close();
		});
		assertThatExceptionOfType(LockShutdownException.class)
			.isThrownBy(() -> registry[0].acquire(LockRequest.of("orders", 42)));
	}

	/** Otherwise, the beans that holders use would be destroyed before they finish. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void decoratedRegistryIsClosedWithTheContext(boolean lazy) {
		List<LockRegistry> registries = new ArrayList<>();
		this.inMemory.withBean(BeanPostProcessor.class, () -> new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				return (bean instanceof LockRegistry) ? new ProxyFactory(bean).getProxy() : bean;
			}

		}).withInitializer((context) -> {
			if (lazy) {
				context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
			}
		}).run((context) -> registries.add(context.getBean(LockRegistry.class)));
		assertThat(catchThrowable(() -> registries.get(0).acquire(LockRequest.of("orders"))))
			.isInstanceOf(LockShutdownException.class);
	}

	@Configuration(proxyBeanMethods = false)
	static class OwnBeans {

		@Bean
		LockStore ownStore() {
			return new InMemoryLockStore();
		}

		@Bean
		LockRegistry ownRegistry(LockStore store) {
			DefaultLockRegistry registry = DefaultLockRegistry.builder(store).build();
			return new LockRegistry() {

				@Override
				public LockLease acquire(LockRequest request) {
					return registry.acquire(request);
				}

				@Override
				public Optional<LockLease> tryAcquire(LockRequest request) {
					return registry.tryAcquire(request);
				}

				@Override
				public CompletionStage<LockLease> acquireAsync(LockRequest request) {
					return registry.acquireAsync(request);
				}

			};
		}

	}

}
