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
package dev.distributedlock.faults;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.AnnotationConfigRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the library keeps the order in which beans without locks are destroyed.
 */
class DestructionOrderTests {

	private static final List<String> events = new ArrayList<>();

	static Stream<List<Class<?>>> applications() {
		return Stream.of(List.of(Mailer.class, Buffer.class),
				List.of(PoolOfMailer.class, PlainMailer.class, BufferBean.class), List.of(Buffer.class, Mailer.class),
				List.of(Mailer.class, WriterOfBuffer.class, Buffer.class),
				List.of(Buffer.class, MailerWithoutCallback.class),
				List.of(Mailer.class, Buffer.class, PlainMailer.class),
				List.of(Mailer.class, Database.class, BufferBean.class));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void beansAreDestroyedAsWithoutTheLibrary(List<Class<?>> beans) {
		for (String base : List.of(getClass().getPackageName(), "com.example")) {
			List<String> usual = shutDown(application(base, beans));
			assertThat(shutDown(withLocks(application(base, beans)))).isNotEmpty().isEqualTo(usual);
		}
	}

	@Test
	void dataSourceOfTheApplicationOutlastsTheWorkersAndTheStore() {
		withLocks(application(getClass().getPackageName(), List.of(Mailer.class, Database.class))).run((context) -> {
			events.clear();
			LockLease lease = context.getBean(LockRegistry.class)
				.acquireAsync(LockRequest.of("stock"))
				.toCompletableFuture()
				.join();
			context.getBean(Connections.class).onClose = () -> events.add("locks work: " + lease.isValid());
		});
		assertThat(events).containsExactly("mailer", "locks work: false");
	}

	private static ApplicationContextRunner application(String base, List<Class<?>> beans) {
		return new ApplicationContextRunner().withInitializer((context) -> {
			AutoConfigurationPackages.register((BeanDefinitionRegistry) context, base);
			beans.forEach(((AnnotationConfigRegistry) context)::register);
		});
	}

	private static ApplicationContextRunner withLocks(ApplicationContextRunner application) {
		return application
			.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.shutdown-timeout=0s")
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class));
	}

	private static List<String> shutDown(ApplicationContextRunner application) {
		events.clear();
		application.run((context) -> assertThat(context).hasNotFailed());
		return List.copyOf(events);
	}

	static class PlainMailer {

		@EventListener
		void on(String mail) {
			events.add(getClass().getSimpleName() + " sends " + mail);
		}

	}

	static class MailerWithoutCallback extends PlainMailer {

		final Executor threads = Runnable::run;

	}

	static class Mailer extends MailerWithoutCallback {

		@PreDestroy
		void end() {
			events.add("mailer");
		}

	}

	static class PoolOfMailer {

		@Bean
		SimpleAsyncTaskExecutor pool() {
			return new SimpleAsyncTaskExecutor() {
				@Override
				public void close() {
					events.add("pool");
				}
			};
		}

	}

	record Buffer(ApplicationEventPublisher publisher) {

		@PreDestroy
		void flush() {
			events.add("buffer");
			this.publisher.publishEvent("the last mail");
		}

	}

	static class WriterOfBuffer {

		@Bean
		StringWriter writer(Buffer buffer) {
			return new StringWriter();
		}

	}

	static class BufferBean {

		@Bean
		Buffer buffer(ApplicationEventPublisher publisher) {
			return new Buffer(publisher);
		}

	}

	/** Spring destroys the beans of a configuration before the configuration itself. */
	static class Database implements DisposableBean {

		@Bean
		Connections dataSource() {
			return new Connections();
		}

		@Override
		public void destroy() {
		}

	}

	static class Connections extends DriverManagerDataSource implements AutoCloseable {

		Runnable onClose = () -> {
		};

		@Override
		public void close() {
			this.onClose.run();
		}

	}

}
