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
package dev.distributedlock.neighbors;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.Idempotent;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import org.aopalliance.intercept.MethodInterceptor;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.ThrowingFunction;
import org.springframework.util.function.ThrowingSupplier;
import org.springframework.validation.annotation.Validated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests that a repeated call passes the same advice as the first one. */
class ReplayAdviceTests {

	private static final List<String> events = new ArrayList<>();

	private static ThrowingFunction<Callable<Object>, Object> aspect;

	private static Callable<String> body;

	private static ConfigurableApplicationContext context;

	private static Payments payments;

	private static JdbcTemplate jdbc;

	@BeforeAll
	static void start() {
		context = Applications.with(Features.class, Payments.class, Unordered.class, LateAdvice.class)
			.properties("spring.cache.type=simple")
			.run();
		payments = context.getBean(Payments.class);
		jdbc = context.getBean(JdbcTemplate.class);
		jdbc.execute("create table payment (id varchar(20))");
	}

	@AfterAll
	static void stop() {
		SecurityContextHolder.clearContext();
		context.close();
	}

	@BeforeEach
	void reset() {
		events.clear();
		aspect = Callable::call;
		body = () -> "paid";
		jdbc.execute("delete from payment; delete from distributed_lock_result");
		signIn("pay", "see");
	}

	@Test
	void replayPassesAnAspectWithoutAnOrderAndAdviceThatIsAddedLater() {
		assertThat(payments.pay("k", 5)).isEqualTo(payments.pay("k", 5));
		assertThat(events).containsExactly("aspect", "late", "method", "aspect", "late");
	}

	@Test
	void deniedCallerLearnsNothingAboutTheResult() {
		payments.pay("k", 5);
		aspect = (call) -> {
			throw new SecurityException();
		};
		assertThatExceptionOfType(SecurityException.class).isThrownBy(() -> payments.pay("k", 5));
		assertThatExceptionOfType(SecurityException.class).isThrownBy(() -> payments.pay("k", 6));
		aspect = (call) -> "denied";
		assertThat(payments.pay("k", 5)).isEqualTo("denied");
		aspect = Callable::call;
		assertThat(payments.pay("k", 5)).isEqualTo("paid");
		assertThatExceptionOfType(IdempotencyMismatchException.class).isThrownBy(() -> payments.pay("k", 6));
		assertThat(paid()).isOne();
	}

	@Test
	void denialIsNotStoredAsTheResult() {
		aspect = (call) -> "denied";
		assertThat(payments.pay("k", 5)).isEqualTo("denied");
		assertThat(jdbc.queryForList("select id from distributed_lock_result")).isEmpty();
		aspect = Callable::call;
		assertThat(payments.pay("k", 5)).isEqualTo("paid");
		assertThat(paid()).isOne();
	}

	@Test
	void aspectChangesAReplayedResultOnce() {
		aspect = (call) -> call.call() + "!";
		assertThat(List.of(payments.pay("k", 5), payments.pay("k", 5))).containsOnly("paid!");
		aspect = (call) -> {
			@SuppressWarnings("unchecked")
			List<String> lines = (List<String>) call.call();
			lines.add("signature");
			return lines;
		};
		assertThat(List.of(payments.lines("k"), payments.lines("k"))).containsOnly(List.of("paid", "signature"));
	}

	/** Such a row has what the aspects returned. */
	@Test
	void resultOfARowWithoutAVersionIsCheckedButNotChangedAgain() {
		aspect = (call) -> call.call() + "!";
		payments.pay("k", 5);
		jdbc.update("update distributed_lock_result set result = '\"paid!\"', request = replace(request, ?, '')",
				"\n@version 2");
		assertThat(payments.pay("k", 5)).isEqualTo("paid!");
		aspect = (call) -> "denied";
		assertThat(payments.pay("k", 5)).isEqualTo("denied");
		assertThat(paid()).isOne();
	}

	/** The transaction commits what the method has written. */
	@Test
	void methodDoesNotRunAgainIfAnAspectHasReplacedItsException() {
		body = () -> {
			throw new IllegalStateException();
		};
		aspect = (call) -> {
			try {
				return "done: " + call.call();
			}
			catch (IllegalStateException ex) {
				return "pending";
			}
		};
		assertThat(List.of(payments.pay("k", 5), payments.pay("k", 5))).containsOnly("pending");
		aspect = (call) -> "denied";
		assertThat(payments.pay("k", 5)).isEqualTo("denied");
		assertThat(paid()).isOne();
	}

	/** The copy of a bean that is declared as {@code Object} is a map. */
	@Test
	void aspectThatDoesNotRecognizeACopyStillMasksIt() {
		aspect = (call) -> {
			Object result = call.call();
			return (result instanceof Card card) ? "*" + card.number().substring(12) : result;
		};
		assertThat(List.of(payments.untyped("k"), payments.untyped("k"))).containsOnly("*1234");
		assertThat(jdbc.queryForObject("select result from distributed_lock_result", String.class))
			.doesNotContain("4111");
		assertThat(paid()).isOne();
	}

	/** The client must learn that its first request may have succeeded. */
	@Test
	void aspectDoesNotHideAMismatch() {
		payments.pay("k", 5);
		for (boolean rethrows : List.of(false, true)) {
			aspect = (call) -> {
				try {
					return call.call();
				}
				catch (RuntimeException ex) {
					if (rethrows) {
						throw new IllegalStateException(ex);
					}
					return "failed";
				}
			};
			assertThatExceptionOfType(IdempotencyMismatchException.class).isThrownBy(() -> payments.pay("k", 6));
		}
	}

	@Test
	void resultIsCommittedWithTheWritesIfAnAspectFailsAfterTheMethod() {
		aspect = (call) -> {
			call.call();
			throw new UnsupportedOperationException();
		};
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> payments.pay("k", 5));
		assertThat(paid()).isZero();
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> payments.tolerant("k"));
		aspect = Callable::call;
		assertThat(payments.tolerant("k")).isEqualTo("paid");
		assertThat(paid()).isOne();
	}

	@Test
	void aspectMayWaitForTheMethodOnAnotherThread() {
		aspect = (call) -> CompletableFuture.supplyAsync(ThrowingSupplier.of(call::call)).join();
		assertThat(List.of(payments.pay("k", 5), payments.pay("k", 5))).containsOnly("paid");
		assertThat(paid()).isOne();
	}

	@Test
	void methodDoesNotBeginAfterItsCallHasEnded() {
		AtomicReference<Callable<Object>> postponed = new AtomicReference<>();
		aspect = (call) -> {
			postponed.set(call);
			return "accepted";
		};
		payments.pay("k", 5);
		assertThatIllegalStateException().isThrownBy(postponed.get()::call).withMessageContaining("@Order");
		assertThat(paid()).isZero();
	}

	@Test
	void methodSecurityAppliesToAReplay() {
		payments.secured("k");
		signIn("see");
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> payments.secured("k"));
		signIn("pay");
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> payments.secured("k"));
		signIn("pay", "see");
		assertThat(payments.secured("k")).isEqualTo("paid");
		assertThat(paid()).isOne();
	}

	@Test
	void validationAppliesToAReplay() {
		assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> payments.pay("k", 0));
		body = () -> "x".repeat(20);
		assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> payments.pay("k", 5));
		assertThat(paid()).isZero();
		body = () -> "paid";
		payments.pay("k", 5);
		jdbc.update("update distributed_lock_result set result = ?", "\"" + "x".repeat(20) + "\"");
		assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> payments.pay("k", 5));
	}

	@Test
	void retriedCallIsStoredOnceAndItsReplayEvictsAgain() {
		body = () -> {
			body = () -> "paid";
			throw new IllegalStateException();
		};
		assertThat(payments.retried("k")).isEqualTo("paid");
		context.getBean(CacheManager.class).getCache("balances").put("k", "old");
		assertThat(payments.retried("k")).isEqualTo("paid");
		assertThat(context.getBean(CacheManager.class).getCache("balances").get("k")).isNull();
		assertThat(events).filteredOn("method"::equals).hasSize(2);
		assertThat(paid()).isOne();
	}

	@Test
	void replayPassesTheAspectOfABeanInACycle() {
		try (ConfigurableApplicationContext cyclic = Applications.with(CyclicPayments.class, Unordered.class)
			.properties("spring.main.allow-circular-references=true")
			.run()) {
			CyclicPayments bean = cyclic.getBean(CyclicPayments.class);
			assertThat(bean.pay("k")).isEqualTo(bean.pay("k"));
			assertThat(events).containsExactly("aspect", "method", "aspect");
		}
	}

	private static int paid() {
		return jdbc.queryForObject("select count(*) from payment", Integer.class);
	}

	private static void signIn(String... authorities) {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "", authorities));
	}

	record Card(String number) {
	}

	@EnableCaching
	@EnableRetry
	@EnableMethodSecurity
	static class Features {

	}

	@Validated
	static class Payments {

		@Transactional
		@Idempotent(name = "payments", key = "#key")
		public @Size(max = 10) String pay(String key, @Positive long cents) {
			return write(key);
		}

		@Transactional
		@Idempotent(name = "lines", key = "#key")
		public List<String> lines(String key) {
			return new ArrayList<>(List.of(write(key)));
		}

		@Transactional
		@Idempotent(name = "untyped", key = "#key")
		public Object untyped(String key) {
			write(key);
			return new Card("4111000000001234");
		}

		@Transactional(noRollbackFor = UnsupportedOperationException.class)
		@Idempotent(name = "tolerant", key = "#key")
		public String tolerant(String key) {
			return write(key);
		}

		@PreAuthorize("hasAuthority('pay')")
		@PostAuthorize("hasAuthority('see')")
		@Transactional
		@Idempotent(name = "secured", key = "#key")
		public String secured(String key) {
			return write(key);
		}

		@Retryable(backoff = @Backoff(1))
		@CacheEvict("balances")
		@Transactional
		@Idempotent(name = "retried", key = "#key")
		public String retried(String key) {
			return write(key);
		}

		private static String write(String key) {
			events.add("method");
			jdbc.update("insert into payment values (?)", key);
			return ThrowingSupplier.of(body::call).get();
		}

	}

	static class CyclicPayments {

		@Autowired
		CyclicPayments self;

		@Transactional
		@Idempotent(name = "payments", key = "#key")
		public String pay(String key) {
			events.add("method");
			return "paid";
		}

	}

	@Aspect
	static class Unordered {

		@Around("@annotation(dev.distributedlock.idempotency.Idempotent)")
		public Object around(ProceedingJoinPoint call) throws Exception {
			events.add("aspect");
			return aspect.applyWithException(() -> {
				try {
					return call.proceed();
				}
				catch (Exception ex) {
					throw ex;
				}
				catch (Throwable ex) {
					throw new AssertionError(ex);
				}
			});
		}

	}

	static class LateAdvice implements BeanPostProcessor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String beanName) {
			if (bean instanceof Payments && bean instanceof Advised proxy) {
				proxy.addAdvice((MethodInterceptor) (call) -> {
					events.add("late");
					return call.proceed();
				});
			}
			return bean;
		}

	}

}
