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
package dev.distributedlock.autoconfigure.leader;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.leader.LeadershipEvent;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for applications that elect a leader.
 */
@ExtendWith(OutputCaptureExtension.class)
class LeaderElectionLifecycleTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory")
		.withConfiguration(
				AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withBean("sharedStore", LockStore.class, () -> this.store)
		.withUserConfiguration(Feed.class);

	@Test
	void nextApplicationLeadsWhenTheFirstOneStops(CapturedOutput output) {
		this.runner.run((first) -> {
			awaitLeader(first.getBean(LeaderElection.class));
			this.runner.run((second) -> {
				LeaderElection next = second.getBean(LeaderElection.class);
				assertThat(next.isLeader()).isFalse();
				first.close();
				awaitLeader(next);
			});
			assertThat(first.getBeanFactory().containsSingleton("feed")).isFalse();
		});
		assertThat(output).doesNotContain("still held");
		assertThat(this.store.size()).isZero();
	}

	@Test
	void eventsReportLeadershipChanges() {
		List<LeadershipEvent> events = new CopyOnWriteArrayList<>();
		this.runner.run((context) -> {
			awaitLeader(context.getBean(LeaderElection.class));
			Awaitility.await("an event").until(() -> !context.getBean(Feed.class).events.isEmpty());
			events.addAll(context.getBean(Feed.class).events);
		});
		assertThat(events).singleElement()
			.satisfies((event) -> assertThat(event.leads() && event.election().equals("feed")).isTrue());
	}

	@Test
	void stoppedContextResignsAndLeadsAgainWhenItIsStarted() {
		this.runner.withPropertyValues("distributed-lock.leader.elections=reports,mail").run((context) -> {
			Collection<LeaderElection> elections = context.getBeansOfType(LeaderElection.class).values();
			assertThat(elections).hasSize(3).allSatisfy(LeaderElectionLifecycleTests::awaitLeader);
			List<LeadershipEvent> events = context.getBean(Feed.class).events;
			Awaitility.await("events").until(() -> events.size() == 3);
			context.stop();
			assertThat(elections).noneMatch(LeaderElection::isLeader);
			assertThat(elections).as("only a shutdown keeps the lock for unfinished calls")
				.extracting("lingering")
				.containsOnly(false);
			assertThat(this.store.size()).isZero();
			context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42)).close();
			context.start();
			assertThat(elections).allSatisfy(LeaderElectionLifecycleTests::awaitLeader);
			Awaitility.await("events").until(() -> events.size() == 9);
		});
		assertThat(this.store.size()).isZero();
	}

	@Test
	void electionIsInjectedByItsName() {
		this.runner.withPropertyValues("distributed-lock.leader.elections=reports,mail")
			.run((context) -> assertThat(BeanFactoryAnnotationUtils
				.qualifiedBeanOfType(context.getBeanFactory(), LeaderElection.class, "mail")
				.name()).isEqualTo("mail"));
	}

	private static void awaitLeader(LeaderElection election) {
		Awaitility.await("leadership").until(election::isLeader);
	}

	static class Feed {

		private final List<LeadershipEvent> events = new CopyOnWriteArrayList<>();

		@Bean
		LeaderElection feed(LockRegistry locks) {
			return new LeaderElection(locks, "feed");
		}

		@EventListener
		void changed(LeadershipEvent event) {
			this.events.add(event);
		}

	}

}
