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

import java.lang.reflect.Constructor;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.OverridingClassLoader;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests correct beans that resemble a mistake, or that cannot be inspected.
 */
class AcceptedBeansTests {

	@Test
	void subclassesThatInheritAJobDoNotSkipEachOther() {
		AtomicInteger runs = new AtomicInteger();
		LockedBeans.engine()
			.withBean(ScheduledAnnotationBeanPostProcessor.class)
			.withBean(North.class, runs)
			.withBean(South.class, runs)
			.run((context) -> context.getBean(ScheduledTaskHolder.class)
				.getScheduledTasks()
				.forEach((task) -> task.getTask().getRunnable().run()));
		assertThat(runs).hasValue(2);
	}

	@Test
	void scopedProxyAndItsTargetAreOneJob() {
		LockedBeans.engine()
			.withUserConfiguration(Scoped.class)
			.run((context) -> assertThat(context).hasNotFailed().hasBean("scopedTarget.acceptedBeansTests.Scoped"));
	}

	/** The container does not destroy a prototype. */
	@Test
	void closeMethodOfAPrototypeMayBeLocked() {
		LockedBeans.engine()
			.withBean("session", Session.class, Session::new, (bean) -> bean.setScope(BeanDefinition.SCOPE_PROTOTYPE))
			.run((context) -> context.getBean(Session.class).close());
	}

	@Test
	void registeredSingletonMayMentionAnAbsentClass() throws Exception {
		Constructor<?> constructor = new WithoutOptionalLibrary().loadClass(Client.class.getName())
			.getDeclaredConstructor();
		constructor.setAccessible(true);
		Object client = constructor.newInstance();
		assertThatExceptionOfType(NoClassDefFoundError.class).isThrownBy(client.getClass()::getDeclaredMethods);
		LockedBeans.engine()
			.withBean(Scoped.class)
			.withInitializer((context) -> context.getBeanFactory().registerSingleton("client", client))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	static class Report {

		private final AtomicInteger runs;

		Report(AtomicInteger runs) {
			this.runs = runs;
		}

		@Scheduled(fixedDelayString = "PT24H", initialDelayString = "PT24H")
		@ScheduledLock(name = "report")
		public void write() {
			this.runs.incrementAndGet();
		}

	}

	static class North extends Report {

		North(AtomicInteger runs) {
			super(runs);
		}

	}

	static class South extends Report {

		South(AtomicInteger runs) {
			super(runs);
		}

	}

	@Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class Scoped extends Report {

		Scoped() {
			super(new AtomicInteger());
		}

	}

	static class Session implements AutoCloseable {

		@Override
		@DistributedLock(name = "session")
		public void close() {
		}

	}

	static class Absent {

	}

	static class Client {

		void use(Absent optional) {
		}

	}

	private static final class WithoutOptionalLibrary extends OverridingClassLoader {

		WithoutOptionalLibrary() {
			super(AcceptedBeansTests.class.getClassLoader());
		}

		@Override
		public Class<?> loadClass(String name) throws ClassNotFoundException {
			if (name.equals(Absent.class.getName())) {
				throw new ClassNotFoundException(name);
			}
			return super.loadClass(name);
		}

	}

}
