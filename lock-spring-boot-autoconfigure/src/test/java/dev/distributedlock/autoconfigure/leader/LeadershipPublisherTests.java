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

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.leader.LeadershipEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each event listener is notified of a term, whatever the others do.
 */
class LeadershipPublisherTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.leader.elections=feed")
		.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class));

	@Test
	void workStartsAndStopsAlthoughAnEarlierListenerFails() {
		this.runner.withUserConfiguration(Worker.class, Observer.class).run(this::assertThatASecondTermBegins);
	}

	@Test
	void listenersOfTheParentContextAreNotified() {
		new ApplicationContextRunner().withUserConfiguration(Worker.class)
			.run((parent) -> this.runner.withParent(parent)
				.withUserConfiguration(Observer.class)
				.run(this::assertThatASecondTermBegins));
	}

	@Test
	void executorOfTheMulticasterIsUsed() {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor("events-"));
		this.runner.withBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster)
			.withUserConfiguration(Worker.class)
			.run((context) -> Awaitility.await("an event")
				.until(() -> context.getBean(Worker.class).thread.startsWith("events-")));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void listenerBeanIsNotifiedOnce(boolean lazy) {
		this.runner.withBean("listener", ListenerBean.class, ListenerBean::new, (bean) -> bean.setLazyInit(lazy))
			.withUserConfiguration(Observer.class)
			.run((context) -> {
				List<Boolean> events = context.getBean(ListenerBean.class).events;
				Awaitility.await("the second term").until(() -> events.size() >= 3);
				assertThat(events).startsWith(true, false, true);
			});
	}

	private void assertThatASecondTermBegins(ApplicationContext context) {
		List<Boolean> events = context.getBean(Worker.class).events;
		Awaitility.await("the second term").until(() -> events.size() >= 3);
		assertThat(events).startsWith(true, false, true);
	}

	static class ListenerBean implements ApplicationListener<PayloadApplicationEvent<LeadershipEvent>> {

		private final List<Boolean> events = new CopyOnWriteArrayList<>();

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<LeadershipEvent> event) {
			this.events.add(event.getPayload().leads());
		}

	}

	static class Observer {

		@Order(0)
		@EventListener
		void changed(LeadershipEvent event) {
			throw new NoClassDefFoundError("planned by test");
		}

	}

	static class Worker {

		private final List<Boolean> events = new CopyOnWriteArrayList<>();

		private volatile String thread = "";

		@EventListener
		void changed(LeadershipEvent event) {
			this.thread = Thread.currentThread().getName();
			this.events.add(event.leads());
		}

	}

}
