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
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockSettings;
import dev.distributedlock.Ticker;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that startup fails with both bean names if the library needs one bean of the
 * application and there are two, neither of them primary.
 */
class SeveralCandidatesTests {

	static Stream<Arguments> types() {
		return Stream.of(of("in-memory", LockStore.class, InMemoryLockStore::new),
				of("in-memory", Ticker.class, Ticker::system),
				of("in-memory", LockSettings.class, () -> new LockSettings(LockOptions.NONE, Map.of())),
				of("in-memory", LockTransactions.class, () -> LockTransactions.NONE),
				of("in-memory", LockRegistry.class, () -> DefaultLockRegistry.builder(new InMemoryLockStore()).build()),
				of("redis", DataRedisConnectionDetails.class, () -> new DataRedisConnectionDetails() {
				}));
	}

	@ParameterizedTest
	@MethodSource("types")
	<T> void twoOfOneTypeAreRefusedWithTheirNames(String store, Class<T> type, Supplier<T> bean) {
		AtomicReference<FailureAnalysis> analysis = new AtomicReference<>();
		AtomicReference<ArgumentResolver> arguments = new AtomicReference<>();
		new ApplicationContextRunner().withPropertyValues("distributed-lock.store=" + store)
			.withInitializer((context) -> arguments.set(ArgumentResolver.of(BeanFactory.class, context.getBeanFactory())
				.and(Environment.class, context.getEnvironment())))
			.withBean("one", type, bean)
			.withBean("two", type, bean)
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, LockTransactionAutoConfiguration.class,
					AopAutoConfiguration.class))
			.run((context) -> analysis.set(analyze(context.getStartupFailure(), arguments.get())));
		assertThat(analysis.get()).isNotNull();
		assertThat(analysis.get().getDescription()).contains("one", "two");
		assertThat(analysis.get().getAction()).contains("@Primary");
	}

	private static FailureAnalysis analyze(Throwable failure, ArgumentResolver arguments) {
		assertThat(failure).isNotNull();
		List<FailureAnalyzer> analyzers = SpringFactoriesLoader
			.forDefaultResourceLocation(SeveralCandidatesTests.class.getClassLoader())
			.load(FailureAnalyzer.class, arguments, FailureHandler.handleMessage((message, problem) -> {
			}));
		return analyzers.stream()
			.map((analyzer) -> analyzer.analyze(failure))
			.filter(Objects::nonNull)
			.findFirst()
			.orElseThrow(() -> new AssertionError("Not analyzed", failure));
	}

	private static <T> Arguments of(String store, Class<T> type, Supplier<T> bean) {
		return Arguments.of(store, type, bean);
	}

}
