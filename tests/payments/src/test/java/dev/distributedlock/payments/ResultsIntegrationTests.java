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
package dev.distributedlock.payments;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.payments.Bank.Account;
import dev.distributedlock.payments.Instance.Response;
import dev.distributedlock.payments.Payments.Charge;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that storing a result has no effect that the handwritten key lacks.
 */
@ExtendWith(OutputCaptureExtension.class)
class ResultsIntegrationTests {

	@AutoClose
	private static Instance bank;

	private final String key = UUID.randomUUID().toString();

	@BeforeAll
	static void start() {
		bank = new Instance();
		bank.bean(JdbcTemplate.class).execute("""
				truncate account cascade;
				insert into account (id, version, cents) values (1, 0, 0);
				insert into account_labels (account_id, labels) values (1, 'gold');
				insert into booking (id, created, account_id) select n, now(), 1 from generate_series(1, 100) n""");
	}

	@ParameterizedTest
	@CsvSource({ "booking-by-hand,created,200", "booking,created,422", "account-by-hand,version,200",
			"account,version,422", "projection,version,422" })
	void entityLoadsNothingAndIsNotReplayed(String path, String generated, int statusOfRetry) {
		Statistics statistics = bank.bean(EntityManagerFactory.class).unwrap(SessionFactory.class).getStatistics();
		statistics.clear();
		Response first = bank.post(path, this.key, Instance.token()).expect(200);
		assertThat(statistics.getEntityLoadCount()).isOne();
		assertThat(statistics.getCollectionLoadCount()).isZero();
		assertThat(first.body()).contains(generated).doesNotContain("null");
		bank.post(path, this.key, Instance.token()).expect(statusOfRetry);
		assertThat(statistics.getEntityInsertCount()).isOne();
	}

	@Test
	void resultWithoutEntitiesFlushesNothing() {
		bank.bean(TransactionTemplate.class).executeWithoutResult((status) -> {
			Account account = bank.bean(EntityManager.class).find(Account.class, 1L);
			long version = account.version;
			account.cents++;
			bank.bean(Payments.class).caller(this.key);
			assertThat(account.version).isEqualTo(version);
		});
	}

	@Test
	void resultThatCannotBeRestoredFromItsResponseIsStillReplayed() {
		Response first = bank.post("hidden", this.key, Instance.token()).expect(200);
		assertThat(bank.post("hidden", this.key, Instance.token())).isEqualTo(first);
	}

	@Test
	void copyOfALazyCollectionIsReplayedExactly() {
		Instant time = bank.bean(Payments.class).labels(this.key).time();
		assertThat(bank.bean(Payments.class).labels(this.key)).isEqualTo(new Payments.Labels(List.of("gold"), time));
	}

	@ParameterizedTest
	@ValueSource(strings = { "conflict-by-hand", "conflict" })
	void methodThatHandlesAnSqlErrorReturnsItsResultAndRunsAgain(String path) {
		for (int run = 1; run <= 2; run++) {
			assertThat(bank.post(path, this.key, Instance.token())).isEqualTo(new Response(200, "exists"));
			assertThat(Payments.runs).containsEntry(this.key, run);
		}
	}

	@Test
	void handledSqlErrorInACallersTransactionReturnsItsResult() {
		bank.bean(TransactionTemplate.class).executeWithoutResult((status) -> {
			assertThat(bank.bean(Payments.class).conflict(this.key)).isEqualTo("exists");
			status.setRollbackOnly();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "charge-by-hand", "charge" })
	void resultMayRepeatTheMapOfAClient(String path) {
		Charge charge = new Charge("123", Map.of("k".repeat(45_000),
				IntStream.range(0, 15_000).boxed().collect(Collectors.toMap(String::valueOf, (i) -> 0))));
		Response first = bank.post(path, this.key, Instance.token(), charge).expect(200);
		assertThat(bank.post(path, this.key, Instance.token(), charge)).isEqualTo(first);
	}

}
