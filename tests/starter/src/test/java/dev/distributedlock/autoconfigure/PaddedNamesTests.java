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
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.mongodb.client.MongoDatabase;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.PrefixedLockStore;
import dev.distributedlock.store.consul.ConsulLockStoreOptions;
import dev.distributedlock.store.etcd.EtcdLockStoreOptions;
import dev.distributedlock.store.kafka.KafkaLockStoreOptions;
import dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.mongodb.MongoLockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redis.autoconfigure.LettuceLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

/**
 * Blanks around a prefix or a name would select other locks, so they are rejected in
 * properties and in code.
 */
class PaddedNamesTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	@ParameterizedTest
	@ValueSource(strings = { " ", "\t", "\n", "\r", "\u0085", "\u00A0", "\u2007", "\u200B", "\u202F", "\u2028",
			"\u2060", "\u3000", "\u3164", "\uFEFF" })
	void eachInvisibleCharacterIsRejectedAtEitherEnd(String padding) {
		for (String name : new String[] { "shop" + padding, padding + "shop" }) {
			assertThatIllegalArgumentException().isThrownBy(() -> LockRequest.of(name))
				.withMessageContainingAll("U+%04X".formatted((int) padding.charAt(0)), "Write 'shop'");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "open orders", "订单", "shop:", "\uD83D\uDD12", "\u2764\uFE0F", "cafe\u0301" })
	void visibleNameIsKeptAsItIs(String name) {
		assertThat(LockRequest.of(name, " 42 ").name()).isEqualTo(name);
	}

	static Stream<Named<Consumer<String>>> code() {
		return Stream.of(Named.of("request", (name) -> new LockRequest(name, LockKey.of("shop"), LockOptions.NONE)),
				Named.of("election", (name) -> new LeaderElection(mock(LockRegistry.class), name)),
				Named.of("any store", (prefix) -> new PrefixedLockStore(new InMemoryLockStore(), prefix)),
				Named.of("in-memory", (prefix) -> new InMemoryLockStore().withKeyPrefix(prefix)),
				Named.of("redis", (prefix) -> new RedissonLockStore(mock(RedissonClient.class), prefix)),
				Named.of("consul", (prefix) -> new ConsulLockStoreOptions("locks", prefix, SECOND, 0)),
				Named.of("etcd", (prefix) -> new EtcdLockStoreOptions("/locks", prefix, SECOND, 0)),
				Named.of("etcd's own prefix", (prefix) -> new EtcdLockStoreOptions(prefix, SECOND, 0)),
				Named.of("kubernetes", (prefix) -> new KubernetesLockStoreOptions("locks", prefix, SECOND, 0)),
				Named.of("zookeeper", (prefix) -> new ZooKeeperLockStoreOptions("/locks", prefix, 0, SECOND)),
				Named.of("kafka", (topic) -> new KafkaLockStoreOptions(topic, 1, true, (short) 1, SECOND)),
				Named.of("rabbitmq", (stream) -> new RabbitLockStoreOptions(stream, true, SECOND)),
				Named.of("mongodb", (collection) -> new MongoLockStore(mock(MongoDatabase.class), collection, SECOND)));
	}

	@ParameterizedTest
	@MethodSource("code")
	void codeIsRejected(Consumer<String> use) {
		assertThatIllegalArgumentException().isThrownBy(() -> use.accept("shop "))
			.withMessageContaining("Write 'shop'");
	}

	@ParameterizedTest
	@CsvSource({ "in-memory,key-prefix", "redis,key-prefix", "none,key-prefix", "in-memory,leader.elections[0]" })
	void propertyFailsAtStartupEvenIfBeansAreLazy(String store, String property) {
		application(store, property, "shop\u00A0")
			.run((context) -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
				.hasMessageContainingAll("distributed-lock." + property.replace("[0]", ""), "U+00A0", "Write 'shop'"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lettuce ", " redisson", "lettuce\n", "lettuce\u00A0", "jedis", "letuce", "" })
	void unknownRedisClientIsNamedAsTheCause(String client) {
		application("redis", "redis.client", client).run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContainingAll("distributed-lock.redis.client", "not a known client"));
	}

	/** Unlike {@code withPropertyValues}, this does not trim the value. */
	private static ApplicationContextRunner application(String store, String property, String value) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					LettuceLockStoreAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=" + store)
			.withInitializer((context) -> {
				context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
				context.getEnvironment()
					.getPropertySources()
					.addFirst(new MapPropertySource("typed", Map.of("distributed-lock." + property, value)));
			});
	}

}
