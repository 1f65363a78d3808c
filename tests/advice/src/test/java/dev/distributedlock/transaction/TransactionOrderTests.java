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
package dev.distributedlock.transaction;

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for methods with a lock and a transaction in either order: no other caller gets
 * the lock before the changes made under it are committed.
 */
@ExtendWith(OutputCaptureExtension.class)
class TransactionOrderTests {

	private final ApplicationContextRunner runner = Database.context().withBean(Payments.class);

	@Test
	void lockIsOutsideTheTransactionAndOutlivesItsCallbacks(CapturedOutput output) {
		assertLockOutlivesTransaction(this.runner);
		assertThat(output).doesNotContain("begins before its lock is taken").doesNotContain("inside transaction");
	}

	@Test
	void transactionsOfLowestPrecedenceAreInsideTheLock(CapturedOutput output) {
		assertLockOutlivesTransaction(this.runner.withUserConfiguration(Innermost.class));
		assertThat(output).doesNotContain("begins before its lock is taken").doesNotContain("inside transaction");
	}

	@Test
	void lockOutlivesTransactionsOfHighestPrecedence(CapturedOutput output) {
		assertLockOutlivesTransaction(this.runner.withUserConfiguration(Outermost.class));
		assertThat(output)
			.containsOnlyOnce("Transaction advice has order " + Ordered.HIGHEST_PRECEDENCE
					+ " and lock advice has order 2147483646")
			.containsOnlyOnce("remove the order from @EnableTransactionManagement")
			.containsOnlyOnce("Payments.pay(boolean) takes lock [payments] inside transaction '"
					+ Payments.class.getName() + ".pay'");
	}

	@Test
	void lockOutlivesTransactionsThatAreOrderedBeforeIt(CapturedOutput output) {
		assertLockOutlivesTransaction(this.runner.withUserConfiguration(Early.class));
		assertThat(output).containsOnlyOnce("set distributed-lock.aop.order=99");
	}

	@ParameterizedTest
	@CsvSource({ "pay, true", "import*, false" })
	void transactionAdvisorOfTheApplicationIsReportedIfItIsOutsideALock(String methods, boolean reported,
			CapturedOutput output) {
		NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(new TransactionInterceptor());
		advisor.setMappedName(methods);
		advisor.setOrder(2);
		this.runner.withBean(NameMatchMethodPointcutAdvisor.class, () -> advisor)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output.getAll().contains("set distributed-lock.aop.order=1")).isEqualTo(reported);
	}

	@Test
	void orderOfTheLockCanBeMovedOutsideAnyTransaction(CapturedOutput output) {
		assertLockOutlivesTransaction(
				this.runner.withUserConfiguration(Early.class).withPropertyValues("distributed-lock.aop.order=99"));
		assertThat(output).doesNotContain("begins before its lock is taken").doesNotContain("inside transaction");
	}

	@ParameterizedTest
	@ValueSource(classes = { Early.class, Outermost.class })
	void adviceKeepsLocksInsideMethodSecurity(Class<?> order, CapturedOutput output) {
		this.runner.withUserConfiguration(order, Secured.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output)
			.containsOnlyOnce("set distributed-lock.aop.order=401 and @EnableTransactionManagement(order = 402)");
	}

	@Test
	void recommendedOrdersAuthorizeBeforeTheLockWithoutWarnings(CapturedOutput output) {
		ApplicationContextRunner advised = this.runner.withUserConfiguration(Advised.class, Secured.class)
			.withPropertyValues("distributed-lock.aop.order=401");
		assertLockOutlivesTransaction(advised);
		assertThat(isLockedByADeniedCall(advised)).isFalse();
		assertThat(output).doesNotContain("advice has order");
	}

	@Test
	void lockOutsideMethodSecurityIsReported(CapturedOutput output) {
		assertThat(isLockedByADeniedCall(
				this.runner.withUserConfiguration(Secured.class).withPropertyValues("distributed-lock.aop.order=-1")))
			.isTrue();
		assertThat(output).containsOnlyOnce("Lock advice has order -1 and method security has order 400");
	}

	private static boolean isLockedByADeniedCall(ApplicationContextRunner runner) {
		boolean[] locked = new boolean[1];
		runner.run((context) -> {
			assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(context.getBean(Payments.class)::denied);
			locked[0] = context.getBean(Database.class).locked("denied");
		});
		return locked[0];
	}

	@ParameterizedTest
	@ValueSource(classes = { Innermost.class, Early.class, Outermost.class })
	void lockOutlivesTheRollback(Class<?> order) {
		this.runner.withUserConfiguration(order).run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatIllegalStateException().isThrownBy(() -> payments.pay(true)).withMessage("body");
			assertThat(payments.seen()).containsExactly("body true", "completion true");
			assertThat(context.getBean(Database.class).payers()).isEmpty();
			assertThat(context.getBean(Database.class).locked("payments")).isFalse();
		});
	}

	private static void assertLockOutlivesTransaction(ApplicationContextRunner runner) {
		runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			payments.pay(false);
			assertThat(payments.seen()).containsExactly("body true", "commit true", "completion true");
			assertThat(context.getBean(Database.class).payers()).containsExactly("a");
			assertThat(context.getBean(Database.class).locked("payments")).isFalse();
		});
	}

	static class Payments {

		private final List<String> seen = new ArrayList<>();

		private final Database database;

		Payments(Database database) {
			this.database = database;
		}

		public List<String> seen() {
			return this.seen;
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void pay(boolean fail) {
			this.database.insert("a");
			see("body");
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					see("commit");
				}

				@Override
				public void afterCompletion(int status) {
					see("completion");
				}

			});
			if (fail) {
				throw new IllegalStateException("body");
			}
		}

		@PreAuthorize("denyAll()")
		@Transactional
		@DistributedLock(name = "denied", holdAtLeast = "10m")
		public void denied() {
		}

		private void see(String event) {
			this.seen.add(event + " " + this.database.locked("payments"));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(order = Ordered.LOWEST_PRECEDENCE)
	static class Innermost {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(order = Ordered.HIGHEST_PRECEDENCE)
	static class Outermost {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(order = 100)
	static class Early {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(order = 402)
	static class Advised {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableMethodSecurity(securedEnabled = true, jsr250Enabled = true)
	static class Secured {

	}

}
