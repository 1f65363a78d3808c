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

import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionLocksAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Samples of stored results. {@link IdempotentTests} has those of the ID and the request.
 */
class StoredResultsTests {

	private static final String FORMAT_IS_FIXED = "Rows outlive a deployment, so repeated calls would fail or get "
			+ "another result. Revert the change, or give the new form a prefix and keep reading this one";

	private static final Receipt RECEIPT = new Receipt(new UUID(1, 2), new BigDecimal("1.50"), Instant.EPOCH,
			LocalDate.of(2026, 1, 2), Duration.ofSeconds(90), DayOfWeek.MONDAY, List.of("tea", "ä"), Map.of("vat", 19L),
			null);

	private static final String RECEIPT_JSON = """
			{"id":"00000000-0000-0001-0000-000000000002","amount":1.50,"at":"1970-01-01T00:00:00Z",\
			"due":"2026-01-02","valid":"PT1M30S","day":"MONDAY","items":["tea","ä"],"rates":{"vat":19},"note":null}""";

	private static final ResponseEntity<String> CREATED = ResponseEntity.created(URI.create("/7")).body("done");

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withBean(Payments.class)
		.withPropertyValues("distributed-lock.store=none")
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
				TransactionLocksAutoConfiguration.class, IdempotencyAutoConfiguration.class));

	static List<Sample> samples() {
		return List.of(new Sample(RECEIPT_JSON, (payments) -> payments.pay("key"), RECEIPT),
				new Sample("null", (payments) -> payments.nothing("key"), null));
	}

	@ParameterizedTest
	@MethodSource("samples")
	void sampleIsWrittenInTheSameWayAndRead(Sample sample) {
		run((payments, jdbc) -> {
			assertThat(sample.call().apply(payments)).isEqualTo(sample.result());
			assertThat(result(jdbc)).as(FORMAT_IS_FIXED).isEqualTo(sample.stored());
			assertThat(sample.call().apply(payments)).as(FORMAT_IS_FIXED).isEqualTo(sample.result());
			assertThat(payments.runs()).isOne();
		});
	}

	/** The properties of the head are in no particular order. */
	@Test
	void sampleOfAResponseEntityIsWrittenInTheSameWayAndRead() {
		String head = """
				{"status":201,"headers":{"Location":["/7"]},"kind":"DECLARED"}""";
		run((payments, jdbc) -> {
			payments.create("key");
			String stored = result(jdbc);
			assertThat(stored).as(FORMAT_IS_FIXED).startsWith("@").endsWith("}\n\"done\"");
			assertThat(JsonMapper.shared().readTree(stored.substring(1, stored.indexOf('\n')))).as(FORMAT_IS_FIXED)
				.isEqualTo(JsonMapper.shared().readTree(head));
			jdbc.update("update distributed_lock_result set result = ?", "@" + head + "\n\"done\"");
			assertThat(payments.create("key")).as(FORMAT_IS_FIXED).isEqualTo(CREATED);
			assertThat(ResponseHead.Kind.values()).extracting(Enum::name).contains("DECLARED", "PROBLEM", "JSON");
		});
	}

	@Test
	void sampleInTheFormOfAResponseIsRead() {
		run((payments, jdbc) -> {
			payments.pay("key");
			jdbc.update("update distributed_lock_result set result = ?", "=" + RECEIPT_JSON);
			assertThat(payments.pay("key")).as(FORMAT_IS_FIXED).isEqualTo(RECEIPT);
		});
	}

	@Test
	void sampleOfAResultThatCannotBeStoredIsWrittenInTheSameWayAndRead() {
		run((payments, jdbc) -> {
			payments.export("key");
			assertThat(result(jdbc)).as(FORMAT_IS_FIXED).isEqualTo("?");
			assertThatExceptionOfType(ResultNotReplayableException.class).isThrownBy(() -> payments.export("key"));
		});
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "!2\n{}", "2\n{}", "@2\n{}", "@{\"status\":200,\"headers\":{},\"kind\":\"LATER\"}\n{}", "@" })
	void resultInALaterFormatFailsAndTheMethodDoesNotRunAgain(String later) {
		run((payments, jdbc) -> {
			payments.pay("key");
			jdbc.update("update distributed_lock_result set result = ?", later);
			assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> payments.pay("key"));
			assertThat(payments.runs()).isOne();
			assertThat(result(jdbc)).isEqualTo(later);
		});
	}

	@Test
	void requestInALaterFormatFailsAndTheMethodDoesNotRunAgain() {
		run((payments, jdbc) -> {
			payments.pay("key");
			jdbc.update("update distributed_lock_result set request = '2:later'");
			assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> payments.pay("key"));
			assertThat(payments.runs()).isOne();
		});
	}

	private void run(BiConsumer<Payments, JdbcTemplate> test) {
		this.runner.run((context) -> test.accept(context.getBean(Payments.class),
				new JdbcTemplate(context.getBean(DataSource.class))));
	}

	private static String result(JdbcTemplate jdbc) {
		return jdbc.queryForObject("select result from distributed_lock_result", String.class);
	}

	record Sample(String stored, Function<Payments, Object> call, Object result) {
	}

	record Receipt(UUID id, BigDecimal amount, Instant at, LocalDate due, Duration valid, DayOfWeek day,
			List<String> items, Map<String, Long> rates, String note) {
	}

	static class Payments {

		private int runs;

		int runs() {
			return this.runs;
		}

		@Transactional
		@Idempotent(name = "pay", key = "#key")
		public Receipt pay(String key) {
			this.runs++;
			return RECEIPT;
		}

		@Transactional
		@Idempotent(name = "nothing", key = "#key")
		public Receipt nothing(String key) {
			this.runs++;
			return null;
		}

		@Transactional
		@Idempotent(name = "create", key = "#key")
		public ResponseEntity<String> create(String key) {
			return CREATED;
		}

		@Transactional
		@Idempotent(name = "export", key = "#key")
		public String export(String key) {
			return "x".repeat(ResultJson.LARGEST);
		}

	}

}
