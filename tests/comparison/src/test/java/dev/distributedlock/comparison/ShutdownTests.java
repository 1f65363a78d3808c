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
package dev.distributedlock.comparison;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Locked calls by work that the application waits for when it shuts down. */
class ShutdownTests extends Comparison {

	@Test
	void lifecycleCallbacksOfAnotherBeanCanLock() {
		assertCallsAfterShutdown(start(Setup.MINIMAL, Stock.class, Callbacks.class), 0, 2);
	}

	@Test
	void runningAsyncTasksCanLock() {
		ConfigurableApplicationContext context = start(Setup.MINIMAL, ApplicationRedisson.class, Stock.class,
				Mails.class);
		LongStream.range(0, 8).forEach(context.getBean(Mails.class)::send);
		assertCallsAfterShutdown(context, 8, 8);
	}

	@Test
	void scheduledBatchLocksEachItemWithRedisson() {
		assertBatchCompletes(application(Setup.MINIMAL, ApplicationRedisson.class));
	}

	@Test
	void scheduledBatchLocksEachItemWithSpringDataRedis() {
		assertBatchCompletes(application(Setup.DATA_REDIS));
	}

	private void assertBatchCompletes(SpringApplicationBuilder application) {
		application.sources(Stock.class, Batch.class)
			.properties("spring.task.scheduling.shutdown.await-termination=true",
					"spring.task.scheduling.shutdown.await-termination-period=30s");
		assertCallsAfterShutdown(start(application), 1, 20);
	}

	private static void assertCallsAfterShutdown(ConfigurableApplicationContext context, int runningTasks, int calls) {
		Worker worker = context.getBean(Worker.class);
		Waits.until("the tasks are running", () -> worker.tasks() == runningTasks);
		context.close();
		assertThat(worker.calls()).isEqualTo(calls);
	}

	abstract static class Worker {

		private final CountDownLatch closing = new CountDownLatch(1);

		private final AtomicInteger tasks = new AtomicInteger();

		private final AtomicInteger calls = new AtomicInteger();

		@Autowired
		private Stock stock;

		@EventListener(ContextClosedEvent.class)
		void onClose() {
			this.closing.countDown();
		}

		void awaitShutdown() {
			this.tasks.incrementAndGet();
			Waits.untilOpen(this.closing);
		}

		void sell(long id) {
			this.stock.sell(id);
			this.calls.incrementAndGet();
		}

		int tasks() {
			return this.tasks.get();
		}

		int calls() {
			return this.calls.get();
		}

	}

	static class Callbacks extends Worker {

		@PostConstruct
		@PreDestroy
		void call() {
			sell(1);
		}

	}

	@EnableAsync
	static class Mails extends Worker {

		@Async
		void send(long id) {
			awaitShutdown();
			Waits.atLeast(Duration.ofMillis(600));
			sell(id);
		}

	}

	@EnableScheduling
	static class Batch extends Worker {

		@Scheduled(fixedDelay = 600_000)
		void run() {
			awaitShutdown();
			for (int item = 0; item < 20; item++) {
				Waits.atLeast(Duration.ofMillis(50));
				sell(item);
			}
		}

	}

}
