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
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionLocksAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the attributes of {@link Idempotent}, and for what is stored.
 */
class IdempotentTests {

	private static final Map<String, Consumer<ApplicationContext>> EFFECTS = Map.of("name",
			(context) -> assertThat(stored(context, "name")).isEqualTo("pay"), "key",
			(context) -> assertThat(stored(context, "id")).isEqualTo(LockKey.digest(LockKey.parse("pay:(eu,7)"))),
			"retention",
			(context) -> assertThat(
					Duration.ofMillis(Long.parseLong(stored(context, "expires_at")) - System.currentTimeMillis()))
				.isBetween(Duration.ofDays(6), Duration.ofDays(7)),
			"waitTime",
			(context) -> assertThat(context.getBean(LockDefinitions.class).all())
				.extracting((lock) -> lock.options().waitTime())
				.contains(Duration.ofSeconds(7)),
			"ignore", (context) -> assertThat(context.getBean(Payments.class).tip("7", Instant.EPOCH))
				.isEqualTo(context.getBean(Payments.class).tip("7", Instant.MAX)));

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withBean(Payments.class)
		.withPropertyValues("distributed-lock.store=none")
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
				TransactionLocksAutoConfiguration.class, IdempotencyAutoConfiguration.class));

	@Test
	void eachAttributeTakesEffect() {
		assertThat(Idempotent.class.getDeclaredMethods()).extracting(Method::getName)
			.hasSameElementsAs(EFFECTS.keySet());
		this.runner.run((context) -> EFFECTS.values().forEach((effect) -> effect.accept(context)));
	}

	/**
	 * Rows outlive a deployment. A change of these values makes methods run again, or
	 * rejects repeated calls.
	 */
	@Test
	void storedFormatDoesNotChange() {
		this.runner.run((context) -> assertThat(stored(context, "id") + "\n" + stored(context, "request")).isEqualTo("""
				tpOyGaD7lhimRcr_0MyQrTSmsc7Q5daotsvs6avLYn0
				\040rsZts7t2UzOJa0A_
				@origin cRXyXA87gdiVQKqZ
				id Qb49trIU4qniEd1V
				id.number XRH__PgYNooxm7_3
				id.shop WsncmD63VoM5N6h4
				payment Qb49trIU4qniEd1V
				payment.amount kTi77KoSRGAhABt1
				payment.days 0TV4y03Wr9pmBCFR
				payment.extras -uexQYOs7M9T9Ruz
				payment.items CMOWTVeAgW0qoxzE
				payment.voucher MZ9kbt8ZeAf6iAFG
				@version 2"""));
	}

	@Test
	void storedFormatWithASecretDoesNotChange() {
		assertThat(new StoredRequests("secret", List.of("other")).toStored("id Qb49trIU4qniEd1V"))
			.isEqualTo("id 1a-altRVvosoE4vC\n@secret YHohxgi9t0Vd6Niv\n@version 2");
	}

	@Test
	void resultThatWasStoredWithoutTheOriginOfItsUserIsReplayed() {
		this.runner.run((context) -> {
			String earlier = stored(context, "request").replaceAll("@origin .*\n|\n@version 2", "");
			new JdbcTemplate(context.getBean(DataSource.class)).update("update distributed_lock_result set request = ?",
					earlier);
			assertThat(stored(context, "request")).isEqualTo(earlier).doesNotContain("@origin");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "3600", "+3600", "999ms", "soon" })
	void retentionNeedsAUnitAndAtLeastASecond(String retention) {
		this.runner.withPropertyValues("retention=" + retention)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("retention"));
	}

	@Test
	void orderOfASetIsNotPartOfTheKey() {
		this.runner.run((context) -> assertThat(Stream.of(List.of(1, 2), List.of(2, 1))
			.map((ids) -> context.getBean(Payments.class).payAll(new LinkedHashSet<>(ids)))
			.distinct()).hasSize(1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "#ids", "#ids.![#this * 2]", "#ids.toArray()", "(#ids?.?[#this > 0].![#this])",
			"#ids.isEmpty() ? #ids.iterator().next().missing : #ids.![#this]", "#root.args[0].stream().toList()",
			"T(java.util.List).copyOf(#ids)" })
	void orderIsPartOfTheKeyUnlessItComesFromASet(String key) {
		this.runner.withPropertyValues("key=" + key).run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThat(payments.book(List.of(1, 2))).isNotEqualTo(payments.book(List.of(2, 1)));
			assertThat(payments.book(new LinkedHashSet<>(List.of(3, 4))))
				.isEqualTo(payments.book(new LinkedHashSet<>(List.of(4, 3))));
		});
	}

	@Test
	void deadlockReachesTheCallerUnchanged() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> payments.fail("40P01", 0));
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> payments.fail("40001", 1213));
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> payments.fail("40001", 0))
				.withCauseInstanceOf(CannotAcquireLockException.class);
		});
	}

	@Test
	void retryInsideTheFailedTransactionIsRejected() {
		this.runner.run((context) -> context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			assertThatException().isThrownBy(() -> context.getBean(Payments.class).fail("40P01", 0));
			assertThatExceptionOfType(UnexpectedRollbackException.class).isThrownBy(() -> stored(context, "id"));
			status.setRollbackOnly();
		}));
	}

	private static String stored(ApplicationContext context, String column) {
		context.getBean(Payments.class)
			.pay(new PaymentId("eu", 7), new Payment(new BigDecimal("1.50"), List.of("tea"), Set.of(DayOfWeek.MONDAY),
					Map.of("at", Instant.EPOCH), null));
		return new JdbcTemplate(context.getBean(DataSource.class))
			.queryForObject("select " + column + " from distributed_lock_result where name = 'pay'", String.class);
	}

	record PaymentId(String shop, long number) {
	}

	record Payment(BigDecimal amount, List<String> items, Set<DayOfWeek> days, Map<String, Object> extras,
			UUID voucher) {
	}

	static class Payments {

		@Transactional(timeoutString = "${timeout:30}")
		@Idempotent(name = "${lock-name:pay}", key = "#id", waitTime = "7s", retention = "${retention:7d}")
		public int pay(PaymentId id, Payment payment) {
			return 1;
		}

		@Transactional
		@Idempotent(name = "tip", key = "#key", ignore = "sent")
		public UUID tip(String key, Instant sent) {
			return UUID.randomUUID();
		}

		@Transactional
		@Idempotent(name = "all", key = "#ids")
		public UUID payAll(Set<Integer> ids) {
			return UUID.randomUUID();
		}

		@Transactional
		@Idempotent(name = "book", key = "${key:#ids}")
		public UUID book(Collection<Integer> ids) {
			return UUID.randomUUID();
		}

		@Transactional
		@Idempotent(name = "fail", key = "#state")
		public int fail(String state, int code) {
			throw new CannotAcquireLockException("failed", new SQLException("failed", state, code));
		}

	}

}
