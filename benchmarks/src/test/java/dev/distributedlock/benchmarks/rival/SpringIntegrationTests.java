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
package dev.distributedlock.benchmarks.rival;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;

import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.aggregator.AggregatingMessageHandler;
import org.springframework.integration.aggregator.DefaultAggregatingMessageGroupProcessor;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.redis.store.RedisMessageStore;
import org.springframework.integration.support.MessageBuilder;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.messaging.Message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;

/**
 * Components of Spring Integration in two instances that lock with this library on Redis,
 * as in {@code docs/recipes/other-apis.md}.
 */
@Tag("proof")
@Tag("merge")
class SpringIntegrationTests {

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private final RedisServer redis = RedisServer.start();

	private final List<OurApplication> instances = new ArrayList<>();

	private final List<LockRegistry<Lock>> locks = new ArrayList<>();

	@BeforeEach
	void start() {
		for (int i = 0; i < 2; i++) {
			OurApplication instance = new OurApplication(this.redis.url(), null,
					Map.of("distributed-lock.defaults.lease-time", "9s"));
			this.instances.add(instance);
			this.locks.add(BridgesTests.integrationLocks(instance.registry()));
		}
	}

	@AfterEach
	void stop() {
		this.instances.forEach(OurApplication::close);
		this.redis.close();
	}

	@Test
	void leaderThatLosesItsLockStepsDownAndAnotherOneTakesOver() {
		AtomicInteger revoked = new AtomicInteger();
		List<LockRegistryLeaderInitiator> candidates = this.locks.stream()
			.map((registry) -> new LockRegistryLeaderInitiator(registry, new DefaultCandidate() {

				@Override
				public void onRevoked(Context context) {
					revoked.incrementAndGet();
				}

			}))
			.toList();
		candidates.forEach(LockRegistryLeaderInitiator::start);
		try {
			for (int round = 1; round <= 3; round++) {
				awaitLeader(candidates);
				int before = revoked.get();
				this.redis.send("FLUSHALL");
				Awaitility.await().atMost(LIMIT).untilAtomic(revoked, greaterThan(before));
			}
			LockRegistryLeaderInitiator leader = awaitLeader(candidates);
			leader.stop();
			// It may report itself as the leader for a moment longer.
			awaitLeader(candidates.stream().filter((candidate) -> candidate != leader).toList());
		}
		finally {
			candidates.forEach(LockRegistryLeaderInitiator::stop);
		}
	}

	private static LockRegistryLeaderInitiator awaitLeader(List<LockRegistryLeaderInitiator> candidates) {
		return Awaitility.await()
			.atMost(LIMIT)
			.until(() -> candidates.stream().filter((candidate) -> candidate.getContext().isLeader()).toList(),
					hasSize(1))
			.get(0);
	}

	@Test
	void groupsOfAnAggregatorAreCompletedOnce() {
		LettuceConnectionFactory connections = new LettuceConnectionFactory(this.redis.host(), this.redis.port());
		connections.afterPropertiesSet();
		connections.start();
		QueueChannel output = new QueueChannel();
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(
				Infrastructure.class)) {
			List<AggregatingMessageHandler> aggregators = this.locks.stream().map((registry) -> {
				AggregatingMessageHandler aggregator = new AggregatingMessageHandler(
						new DefaultAggregatingMessageGroupProcessor(), new RedisMessageStore(connections));
				aggregator.setLockRegistry(registry);
				aggregator.setOutputChannel(output);
				aggregator.setExpireGroupsUponCompletion(true);
				aggregator.setBeanFactory(context.getBeanFactory());
				aggregator.afterPropertiesSet();
				aggregator.start();
				return aggregator;
			}).toList();
			int groups = 20;
			int size = 8;
			CompletableFuture.allOf(IntStream.range(0, size).mapToObj((number) -> CompletableFuture.runAsync(() -> {
				for (int group = 0; group < groups; group++) {
					aggregators.get(number % 2)
						.handleMessage(MessageBuilder.withPayload(number)
							.setCorrelationId("group-" + group)
							.setSequenceNumber(number + 1)
							.setSequenceSize(size)
							.build());
				}
			})).toArray(CompletableFuture[]::new)).orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
			List<Message<?>> completed = output.clear();
			assertThat(completed).hasSize(groups)
				.allSatisfy((message) -> assertThat((Collection<?>) message.getPayload()).hasSize(size));
		}
		finally {
			connections.destroy();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class Infrastructure {

	}

}
