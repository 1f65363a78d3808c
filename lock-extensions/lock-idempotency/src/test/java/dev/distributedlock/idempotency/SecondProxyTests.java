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
package dev.distributedlock.idempotency;

import java.lang.reflect.Method;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionLocksAutoConfiguration;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests idempotent methods whose proxy a second proxy creator has wrapped in another one.
 */
class SecondProxyTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withBean(Payments.class)
		.withBean("second", DefaultAdvisorAutoProxyCreator.class, DefaultAdvisorAutoProxyCreator::new,
				(definition) -> definition.getPropertyValues().add("proxyTargetClass", true))
		.withPropertyValues("distributed-lock.store=none")
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
				TransactionLocksAutoConfiguration.class, IdempotencyAutoConfiguration.class));

	@Test
	void methodRunsOnceForAKey() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThat(AopProxyUtils.getSingletonTarget(payments)).matches(AopUtils::isAopProxy, "is a proxy");
			assertThat(payments.pay("1", UUID::randomUUID)).isEqualTo(payments.pay("1", UUID::randomUUID));
		});
	}

	@Test
	void recursiveCallWithTheSameKeyIsRefused() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThat(payments.pay("1", () -> payments.pay("2", UUID::randomUUID))).isNotNull();
			assertThatIllegalStateException()
				.isThrownBy(() -> payments.pay("3", () -> payments.pay("3", UUID::randomUUID)))
				.withMessageContaining("calls itself with its own key");
		});
	}

	@Test
	void rowIsInTheTransactionOfTheMethod() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			UUID rolledBack = payments.payAlone("1", () -> {
				TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
				return UUID.randomUUID();
			});
			assertThat(payments.payAlone("1", UUID::randomUUID)).isNotEqualTo(rolledBack);
		});
	}

	@Test
	void transactionScopedLockIsNotHeldByASecondTransaction() {
		this.runner.run((context) -> assertThat(context.getBean(Payments.class).book()).isTrue());
	}

	@Test
	void replayPassesAnAccessCheckOfTheOuterProxy() {
		AtomicBoolean denied = new AtomicBoolean();
		MethodInterceptor check = (call) -> {
			if (denied.get()) {
				throw new SecurityException();
			}
			return call.proceed();
		};
		this.runner.withBean(Advisor.class, () -> new StaticMethodMatcherPointcutAdvisor(check) {

			@Override
			public boolean matches(Method method, Class<?> targetClass) {
				return method.getName().equals("pay");
			}

		}).run((context) -> {
			Payments payments = context.getBean(Payments.class);
			payments.pay("1", UUID::randomUUID);
			denied.set(true);
			assertThatExceptionOfType(SecurityException.class).isThrownBy(() -> payments.pay("1", UUID::randomUUID));
		});
	}

	static class Payments {

		@Transactional
		@Idempotent(name = "pay", key = "#key", ignore = "work")
		public UUID pay(String key, Supplier<UUID> work) {
			return work.get();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "book", inTransaction = true, waitTime = "0")
		public boolean book() {
			return true;
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@Idempotent(name = "alone", key = "#key", ignore = "work")
		public UUID payAlone(String key, Supplier<UUID> work) {
			return work.get();
		}

	}

}
