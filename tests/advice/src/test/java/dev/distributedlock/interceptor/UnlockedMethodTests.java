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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import jakarta.annotation.PostConstruct;
import org.aopalliance.aop.Advice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.PriorityOrdered;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for annotated methods that might run without their lock. Each case results in a
 * lock, a startup failure, or a report. {@link LockedMethodMatchingTests} and
 * {@code InvalidLockDeclarationTests} cover the common cases.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnlockedMethodTests {

	private static final String REPORT = "has locked methods but no proxy that locks them";

	static Stream<ApplicationContextRunner> proxies() {
		return Stream.of(LockedBeans.context(), LockedBeans.interfaceProxies());
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void beanThatAFactoryPostProcessorNeedsIsRejected(ApplicationContextRunner runner) {
		assertUnproxied(runner.withBean("early", Plain.class).withBean(EarlyFactoryProcessor.class), "early");
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void beanThatAFirstPostProcessorNeedsIsRejected(ApplicationContextRunner runner) {
		assertUnproxied(runner.withBean("early", Plain.class).withBean(FirstProcessor.class), "early");
	}

	@Test
	void beanThatAPostProcessorNeedsIsLocked(CapturedOutput output) {
		LockedBeans.context()
			.withBean(Plain.class)
			.withBean(LaterProcessor.class)
			.run((context) -> assertLocked(context, output, (locked) -> locked.getBean(Plain.class).run()));
	}

	@Test
	void infrastructureBeanIsRejected() {
		assertUnproxied(LockedBeans.context().withBean("advice", LockedAdvice.class), "advice");
	}

	@Test
	void beanThatAsksForNoProxyIsRejected() {
		String name = Plain.class.getName() + ".ORIGINAL";
		assertUnproxied(LockedBeans.context().withBean(name, Plain.class), name);
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void interfaceMethodImplementedByASuperclassIsLocked(ApplicationContextRunner runner, CapturedOutput output) {
		runner.withUserConfiguration(InterfaceConfiguration.class).run((context) -> {
			assertLocked(context, output, (locked) -> locked.getBean(Runs.class).run("42"));
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).last().key().value())
				.isEqualTo("runs:42");
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void methodThatAnInterfaceInheritsIsLocked(ApplicationContextRunner runner, CapturedOutput output) {
		runner.withBean(Runs.class, OfInheriting::new)
			.run((context) -> assertLocked(context, output, (locked) -> locked.getBean(Runs.class).run("42")));
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void methodsThatCannotBeProxiedAreRejected(ApplicationContextRunner runner) {
		assertRefused(runner.withBean(PrivateInInterface.class), "runPrivate()", "is private");
		assertRefused(runner.withBean(StaticInInterface.class), "runStatic()", "is static");
		assertRefused(runner.withBean(OfPrivate.class), "run()", "is private");
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void containerCallbacksAreRejected(ApplicationContextRunner runner) {
		String reason = "is a callback that is not called through the bean's proxy";
		assertRefused(runner.withBean(Constructed.class), "start()", reason, "ApplicationReadyEvent");
		assertRefused(runner.withBean(Initialized.class), "afterPropertiesSet()", reason);
	}

	@Test
	void beanFactoryMethodsAreRejected() {
		String reason = "is a callback that is not called through the bean's proxy";
		assertRefused(LockedBeans.context().withUserConfiguration(LockedBeanMethod.class), "job()", reason);
		assertRefused(LockedBeans.context().withUserConfiguration(InheritedBeanMethod.class), "job()", reason);
		assertRefused(LockedBeans.context().withUserConfiguration(StaticBeanMethod.class), "job()", reason);
		assertRefused(LockedBeans.context().withBean(LockedFactoryBean.class), "getObject()", reason);
	}

	@Test
	void anonymousClassesAndLambdasAreLocked(CapturedOutput output) {
		LockedBeans.context().withBean(Runs.class, () -> new Runs() {

			@Override
			public void run(String id) {
			}

		}).run((context) -> assertLocked(context, output, (locked) -> locked.getBean(Runs.class).run("42")));
		LockedBeans.context().withBean(Runs.class, () -> (id) -> {
		}).run((context) -> assertLocked(context, output, (locked) -> locked.getBean(Runs.class).run("42")));
	}

	@Test
	void overridingMethodWithAnotherReturnTypeIsLocked(CapturedOutput output) {
		LockedBeans.context()
			.withBean(Covariant.class)
			.run((context) -> assertLocked(context, output,
					(locked) -> assertThat(locked.getBean(Covariant.class).get()).isEqualTo("covariant")));
	}

	@Test
	void methodsOfConfigurationClassesAreLocked(CapturedOutput output) {
		LockedBeans.context()
			.withUserConfiguration(LockedConfiguration.class)
			.run((context) -> assertLocked(context, output,
					(locked) -> locked.getBean(LockedConfiguration.class).run()));
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void targetOfAScopedProxyIsLockedAndNotReported(ApplicationContextRunner runner, CapturedOutput output) {
		runner.withInitializer(UnlockedMethodTests::registerScoped).run((context) -> {
			assertLocked(context, output, (locked) -> ((Runs) locked.getBean("scoped")).run("42"));
			assertThat(output).doesNotContain(REPORT);
		});
	}

	private static void registerScoped(ConfigurableApplicationContext context) {
		RootBeanDefinition definition = new RootBeanDefinition(Implementing.class);
		definition.setScope("prototype");
		BeanDefinitionRegistry registry = (BeanDefinitionRegistry) context.getBeanFactory();
		BeanDefinitionHolder proxy = ScopedProxyUtils.createScopedProxy(new BeanDefinitionHolder(definition, "scoped"),
				registry, /* proxyTargetClass= */ true);
		registry.registerBeanDefinition("scoped", proxy.getBeanDefinition());
	}

	private static void assertLocked(AssertableApplicationContext context, CapturedOutput output,
			Consumer<AssertableApplicationContext> call) {
		assertThat(context).hasNotFailed();
		call.accept(context);
		assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).requests()).isNotEmpty();
		assertThat(output).doesNotContain(REPORT);
	}

	private static void assertUnproxied(ApplicationContextRunner runner, String bean) {
		runner.run((context) -> assertThat(context).getFailure()
			.isInstanceOf(InvalidLockDeclarationException.class)
			.hasMessageContainingAll("run()", "would run without the lock",
					"because the bean '" + bean + "' has no proxy", "use LockOperations"));
	}

	private static void assertRefused(ApplicationContextRunner runner, String... message) {
		runner.run((context) -> assertThat(context).getFailure()
			.isInstanceOf(InvalidLockDeclarationException.class)
			.hasMessageContainingAll(message));
	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface Timed {

	}

	static class Plain {

		@DistributedLock(name = "plain")
		public void run() {
		}

	}

	static class EarlyFactoryProcessor implements BeanFactoryPostProcessor {

		@Override
		public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
			beanFactory.getBean(Plain.class);
		}

	}

	static class LaterProcessor implements BeanPostProcessor {

		LaterProcessor(Plain plain) {
			assertThat(plain).isNotNull();
		}

	}

	static class FirstProcessor implements BeanPostProcessor, PriorityOrdered, BeanFactoryAware {

		@Override
		public void setBeanFactory(BeanFactory beanFactory) {
			beanFactory.getBean(Plain.class);
		}

		@Override
		public int getOrder() {
			return 0;
		}

	}

	static class LockedAdvice implements Advice {

		@DistributedLock(name = "plain")
		public void run() {
		}

	}

	@FunctionalInterface
	interface Runs {

		@DistributedLock(name = "runs", key = "#id")
		void run(String id);

	}

	static class Lender {

		public void run(String otherName) {
		}

	}

	static class Implementing extends Lender implements Runs {

	}

	interface InheritsRuns extends Runs {

	}

	static class OfInheriting implements InheritsRuns {

		@Override
		public void run(String id) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InterfaceConfiguration {

		@Bean
		Runs runs() {
			return new Implementing();
		}

	}

	interface HasPrivate {

		default void call() {
			runPrivate();
		}

		@DistributedLock(name = "private")
		private void runPrivate() {
		}

	}

	static class PrivateInInterface implements HasPrivate {

	}

	interface HasStatic {

		@DistributedLock(name = "static")
		static void runStatic() {
		}

	}

	static class StaticInInterface implements HasStatic {

	}

	static class PrivateBase {

		void call() {
			run();
		}

		@DistributedLock(name = "base")
		private void run() {
		}

	}

	static class OfPrivate extends PrivateBase {

	}

	static class Constructed {

		@PostConstruct
		@DistributedLock(name = "constructed")
		public void start() {
		}

	}

	static class Initialized implements InitializingBean {

		@Override
		@DistributedLock(name = "initialized")
		public void afterPropertiesSet() {
		}

	}

	static class CovariantBase {

		@DistributedLock(name = "base")
		public Object get() {
			return "base";
		}

	}

	static class Covariant extends CovariantBase {

		@Override
		public String get() {
			return "covariant";
		}

	}

	@Configuration
	static class LockedConfiguration {

		@Bean
		Object made() {
			return new Object();
		}

		@DistributedLock(name = "configuration")
		void run() {
		}

	}

	@Configuration
	static class LockedBeanMethod {

		@Bean
		@DistributedLock(name = "job")
		Runnable job() {
			return () -> {
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InheritedBeanMethod extends LockedBeanMethod {

	}

	@Configuration
	static class StaticBeanMethod {

		@Bean
		@DistributedLock(name = "job")
		static Runnable job() {
			return () -> {
			};
		}

	}

	static class LockedFactoryBean implements FactoryBean<Object> {

		@Override
		@DistributedLock(name = "factory")
		public Object getObject() {
			return "made";
		}

		@Override
		public Class<?> getObjectType() {
			return Object.class;
		}

	}

}
