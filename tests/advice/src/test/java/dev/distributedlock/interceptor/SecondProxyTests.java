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

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.job.JobActivity;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.job.JobOutcome;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.NotEmpty;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.Advisor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopContext;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests locked methods whose proxy a second proxy creator has wrapped in another one.
 */
class SecondProxyTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final List<String> events = new CopyOnWriteArrayList<>();

	private final ApplicationContextRunner runner = LockedBeans.engine().withUserConfiguration(SecondCreator.class);

	@BeforeEach
	void reset() {
		events.clear();
	}

	/** The order of the definitions decides which proxy gets the advice of @Async. */
	@ParameterizedTest
	@CsvSource({ "false, false", "true, false", "true, true" })
	void scheduledRunHappensOnceAndIsCountedOnce(boolean async, boolean asyncFirst) {
		(async ? withAsync(asyncFirst) : this.runner).withUserConfiguration(Scheduling.class)
			.withBean(Report.class)
			.run((context) -> {
				assertThat(AopProxyUtils.getSingletonTarget(context.getBean(Report.class)))
					.matches(AopUtils::isAopProxy, "is a proxy");
				triggerTwice(context);
				assertThat(events).containsExactly("report");
				context.getBean(Report.class).write();
				assertThat(events).as("after a manual call").hasSize(2);
				JobActivity activity = context.getBean(JobLocks.class).all().get(0).activity();
				assertThat(activity.count(JobOutcome.SUCCEEDED)).isEqualTo(2);
				assertThat(activity.count(JobOutcome.SKIPPED)).isOne();
			});
	}

	@Test
	void asynchronousJobIsClaimedBehindAProxyWithOtherAdvice() {
		LockedBeans.engine()
			.withUserConfiguration(Asynchronous.class, OtherCreator.class, Scheduling.class)
			.withBean("report", Report.class)
			.run((context) -> {
				triggerTwice(context);
				assertThat(events).containsExactly("report");
			});
	}

	@Test
	void jobRunsOnceWithAnotherProxyBetweenTheTwo() {
		LockedBeans.engine()
			.withUserConfiguration(OtherCreator.class, SecondCreator.class, Scheduling.class)
			.withBean("report", Report.class)
			.run((context) -> {
				Object middle = AopProxyUtils.getSingletonTarget(context.getBean(Report.class));
				assertThat(((Advised) middle).getAdvisors()).as("of the proxy in the middle").isEmpty();
				assertThat(AopProxyUtils.getSingletonTarget(middle)).matches(AopUtils::isAopProxy, "is a proxy");
				triggerTwice(context);
				assertThat(events).containsExactly("report");
			});
	}

	@Test
	void frozenSecondProxyFailsAtStartupOnlyForAJob() {
		ApplicationContextRunner frozen = LockedBeans.engine().withUserConfiguration(FrozenCreator.class);
		frozen.withBean(Orders.class)
			.run((context) -> assertThat(context.getBean(Orders.class).permits()).isPositive());
		frozen.withBean(Report.class)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("'frozen'"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void asynchronousMethodDoesNotWaitForItsOwnLock(boolean asyncFirst) {
		withAsync(asyncFirst).withBean(Orders.class)
			.run((context) -> assertThat(context.getBean(Orders.class).later()).succeedsWithin(TIMEOUT)
				.isEqualTo("later"));
	}

	@Test
	void permitsAndPublishersAreAcquiredOnce() {
		this.runner.withBean(Orders.class).run((context) -> {
			assertThat(context.getBean(Orders.class).permits()).isOne();
			assertThat(context.getBean(Orders.class).publish().block(TIMEOUT)).isEqualTo("published");
		});
	}

	@Test
	void callThroughTheExposedProxyIsLocked() {
		this.runner.withUserConfiguration(Exposing.class)
			.withBean(Orders.class)
			.run((context) -> assertThat(context.getBean(Orders.class).throughExposedProxy()).isOne());
	}

	@Test
	void adviceOfOnlyTheOuterProxyKeepsItsPlace() {
		this.runner.withUserConfiguration(OuterAdvice.class).withBean(Orders.class).run((context) -> {
			context.getBean(Orders.class).permits();
			assertThat(events).containsExactly("before with 0 locks", "after with 1 locks");
			events.clear();
			context.getBean(Orders.class).unlocked();
			assertThat(events).containsOnly("before with 0 locks", "after with 0 locks");
		});
	}

	@Test
	void adviceOfAWrapperDoesNotReachTheBeanThatItWraps() {
		this.runner.withBean("orders", Orders.class).withUserConfiguration(Wrapper.class).run((context) -> {
			context.getBean("orders", Orders.class).permits();
			assertThat(events).isEmpty();
			context.getBean("wrapped", Orders.class).permits();
			assertThat(events).containsExactly("wrapper");
		});
	}

	@Test
	void argumentsAreValidatedBeforeTheKeyIsComputed() {
		this.runner.withBean(MethodValidationPostProcessor.class)
			.withBean(ValidatedOrders.class)
			.run((context) -> assertThatExceptionOfType(ConstraintViolationException.class)
				.isThrownBy(() -> context.getBean(ValidatedOrders.class).pay("")));
	}

	@Test
	void beanInACircularReferenceHasOneChain() {
		this.runner.withAllowCircularReferences(true)
			.withBean(Circular.class)
			.run((context) -> assertThat(context.getBean(Circular.class).permits()).isOne());
	}

	private static ApplicationContextRunner withAsync(boolean first) {
		return first ? LockedBeans.engine().withUserConfiguration(Asynchronous.class, SecondCreator.class)
				: LockedBeans.engine().withUserConfiguration(SecondCreator.class, Asynchronous.class);
	}

	private static void triggerTwice(ApplicationContext context) {
		context.getBean(ScheduledTaskHolder.class).getScheduledTasks().forEach((task) -> {
			task.getTask().getRunnable().run();
			task.getTask().getRunnable().run();
		});
	}

	@Configuration(proxyBeanMethods = false)
	static class SecondCreator {

		@Bean
		static DefaultAdvisorAutoProxyCreator secondCreator() {
			DefaultAdvisorAutoProxyCreator creator = new DefaultAdvisorAutoProxyCreator();
			creator.setProxyTargetClass(true);
			return creator;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class FrozenCreator {

		@Bean
		static DefaultAdvisorAutoProxyCreator frozenCreator() {
			DefaultAdvisorAutoProxyCreator creator = SecondCreator.secondCreator();
			creator.setFrozen(true);
			return creator;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OtherCreator {

		@Bean
		static BeanNameAutoProxyCreator otherCreator() {
			BeanNameAutoProxyCreator creator = new BeanNameAutoProxyCreator();
			creator.setBeanNames("report");
			creator.setProxyTargetClass(true);
			return creator;
		}

	}

	/** Without AspectJ, Spring's own proxy creator ignores the application's advisors. */
	@Configuration(proxyBeanMethods = false)
	static class OuterAdvice {

		@Bean
		static Advisor before() {
			return advisor("before", Integer.MIN_VALUE);
		}

		@Bean
		static Advisor after() {
			return advisor("after", Integer.MAX_VALUE);
		}

		private static Advisor advisor(String name, int order) {
			MethodInterceptor advice = (call) -> {
				events.add(name + " with " + LockContext.leases().size() + " locks");
				return call.proceed();
			};
			StaticMethodMatcherPointcutAdvisor advisor = new StaticMethodMatcherPointcutAdvisor(advice) {

				@Override
				public boolean matches(Method method, Class<?> targetClass) {
					return Orders.class.isAssignableFrom(targetClass);
				}

			};
			advisor.setOrder(order);
			return advisor;
		}

	}

	@EnableAsync(proxyTargetClass = true)
	static class Asynchronous {

		/** Uses another thread, and waits for it. */
		@Bean
		Executor taskExecutor() {
			return (task) -> CompletableFuture.runAsync(task, (each) -> new Thread(each).start()).join();
		}

	}

	static class Wrapper {

		@Bean
		static Orders wrapped(Orders orders) {
			ProxyFactory factory = new ProxyFactory(orders);
			factory.setProxyTargetClass(true);
			factory.addAdvice((MethodInterceptor) (call) -> {
				events.add("wrapper");
				return call.proceed();
			});
			return (Orders) factory.getProxy();
		}

	}

	static class Exposing {

		@Bean
		static BeanDefinitionRegistryPostProcessor exposeProxies() {
			return AopConfigUtils::forceAutoProxyCreatorToExposeProxy;
		}

	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Report {

		@Async
		@Scheduled(cron = "0 0 3 1 1 *")
		@ScheduledLock(name = "report")
		public void write() {
			events.add("report");
		}

	}

	static class Orders {

		@Async
		@DistributedLock(name = "later", waitTime = "0")
		public CompletableFuture<String> later() {
			return CompletableFuture.completedFuture("later");
		}

		@DistributedLock(name = "permits", permits = 2, waitTime = "0")
		public int permits() {
			return LockContext.leases().size();
		}

		@DistributedLock(name = "publish", waitTime = "0")
		public Mono<String> publish() {
			return Mono.just("published");
		}

		public int throughExposedProxy() {
			return ((Orders) AopContext.currentProxy()).permits();
		}

		public void unlocked() {
		}

	}

	@Validated
	static class ValidatedOrders {

		@DistributedLock(name = "pay", key = "#id.substring(1)")
		public void pay(@NotEmpty String id) {
		}

	}

	static class Circular extends Orders {

		@Autowired
		Circular self;

	}

}
