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
package dev.distributedlock.interceptor;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.annotation.DistributedLock;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the threads and the context of methods that return a stage.
 */
class MethodThreadsTests {

	private static final ThreadLocal<@Nullable String> TRACE = new ThreadLocal<>();

	private final ApplicationContextRunner contexts = LockedBeans.engine().withBean(Mails.class);

	@Test
	void callsAfterShutdownFailTheSameWayForAllReturnTypes() {
		this.contexts.run((context) -> {
			Mails mails = mails(context);
			assertThat(mails.blocking("1")).isEqualTo("1");
			context.getSourceApplicationContext().close();
			assertThat(Stream.<CompletionStage<?>>of(CompletableFuture.supplyAsync(() -> mails.blocking("1")),
					mails.send("1"), mails.publisher("1").toFuture()))
				.allSatisfy((call) -> assertThat(call).failsWithin(10, TimeUnit.SECONDS)
					.withThrowableThat()
					.havingCause()
					.isInstanceOf(LockShutdownException.class));
		});
	}

	@Test
	void asynchronousMethodsRunOnTheThreadThatTheirExecutorGaveThem() {
		this.contexts.withUserConfiguration(Asynchrony.class).run((context) -> {
			TRACE.set("t-1");
			try {
				assertThat(thread(mails(context).asyncTrace("1"))).isEqualTo("t-1 on mail-1");
				LockRegistry registry = context.getBean(LockRegistry.class);
				LockLease holder = registry.acquireAsync(LockRequest.of("mail", "1")).toCompletableFuture().join();
				CompletableFuture<String> waiting = mails(context).asyncTrace("1").toCompletableFuture();
				Awaitility.await("the wait").until(() -> !context.getBean(LockMonitor.class).waiting().isEmpty());
				holder.close();
				assertThat(thread(waiting)).isEqualTo("t-1 on mail-1");
				assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
			}
			finally {
				TRACE.remove();
			}
		});
	}

	@Test
	void interruptEndsTheWaitOfAnAsynchronousMethod() {
		this.contexts.withUserConfiguration(Asynchrony.class).run((context) -> {
			LockRegistry registry = context.getBean(LockRegistry.class);
			LockLease holder = registry.acquireAsync(LockRequest.of("mail", "1")).toCompletableFuture().join();
			CompletableFuture<String> waiting = mails(context).asyncTrace("1").toCompletableFuture();
			Awaitility.await("the wait").until(() -> !context.getBean(LockMonitor.class).waiting().isEmpty());
			context.getBean("mail", ThreadPoolTaskExecutor.class).getThreadPoolExecutor().shutdownNow();
			assertThat(waiting).failsWithin(10, TimeUnit.SECONDS)
				.withThrowableThat()
				.withMessageContaining("Interrupted while waiting for lock 'mail'");
			Awaitility.await("the end of the wait").until(() -> context.getBean(LockMonitor.class).waiting().isEmpty());
			holder.close();
			assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
		});
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await(20, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static String thread(CompletionStage<String> call) {
		return call.toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
	}

	private static Mails mails(ApplicationContext context) {
		return context.getBean(Mails.class);
	}

	private static Runnable traced(Runnable task) {
		String trace = TRACE.get();
		return () -> {
			if (trace != null) {
				TRACE.set(trace);
			}
			try {
				task.run();
			}
			finally {
				TRACE.remove();
			}
		};
	}

	private static ThreadPoolTaskExecutor pool(String prefix, int size) {
		ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
		pool.setThreadNamePrefix(prefix);
		pool.setCorePoolSize(size);
		pool.setMaxPoolSize(size);
		pool.initialize();
		return pool;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAsync
	static class Asynchrony {

		@Bean
		ThreadPoolTaskExecutor mail() {
			ThreadPoolTaskExecutor pool = pool("mail-", 1);
			pool.setTaskDecorator(MethodThreadsTests::traced);
			pool.initialize();
			return pool;
		}

		@Bean
		ThreadPoolTaskExecutor other() {
			return pool("other-", 1);
		}

	}

	static class Mails {

		@DistributedLock(name = "mail", key = "#id")
		public CompletionStage<String> send(String id) {
			return CompletableFuture.completedFuture(Thread.currentThread().getName());
		}

		@DistributedLock(name = "mail", key = "#id")
		public String blocking(String id) {
			return id;
		}

		@DistributedLock(name = "mail", key = "#id")
		public Mono<String> publisher(String id) {
			return Mono.just(id);
		}

		@Async("mail")
		@DistributedLock(name = "mail", key = "#id")
		public CompletableFuture<String> asyncTrace(String id) {
			return CompletableFuture.completedFuture(TRACE.get() + " on " + Thread.currentThread().getName());
		}

	}

}
