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

import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.payments.Bank.Account;
import dev.distributedlock.payments.Bank.Booking;
import dev.distributedlock.payments.Instance.Response;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a call does not flush a caller's transaction for generated values.
 */
class FlushIntegrationTests {

	@AutoClose
	private static Instance bank;

	private final String key = UUID.randomUUID().toString();

	private final Payments payments = bank.bean(Payments.class);

	private final Bookings bookings = bank.bean(Bookings.class);

	private final Statistics statistics = bank.bean(EntityManagerFactory.class)
		.unwrap(SessionFactory.class)
		.getStatistics();

	@BeforeAll
	static void start() {
		bank = new Instance(List.of(Bookings.class, Callers.class));
	}

	@BeforeEach
	void reset() {
		bank.bean(JdbcTemplate.class).execute("""
				truncate account cascade;
				insert into account (id, version, cents) values (1, 0, 0);
				insert into account_labels (account_id, labels) values (1, 'gold')""");
		this.statistics.clear();
	}

	/** With open session in view. */
	@ParameterizedTest
	@ValueSource(strings = { "entity", "lazy-collection", "new-transaction" })
	void callerMaySaveAnAssociationAfterTheCall(String call) {
		bank.post("open/" + call, this.key, Instance.token()).expect(200);
		assertThat(count("booking where account_id = 2")).isOne();
	}

	@Test
	void batchIsFlushedOnlyByItsCommit() {
		inTransaction(() -> {
			for (int i = 0; i < 200; i++) {
				this.payments.booking(this.key + i);
			}
			return "";
		});
		assertThat(this.statistics.getFlushCount()).isOne();
		assertThat(count("booking")).isEqualTo(200);
	}

	@Test
	void entityFromACallersTransactionIsReplayedWithoutItsTimestamp() {
		Supplier<Object> call = () -> this.payments.booking(this.key).getBody();
		Booking first = (Booking) inTransaction(call);
		assertThat(first.created).isNotNull();
		assertThat(json(inTransaction(call))).contains(first.id, "\"created\":null");
		assertThat(count("booking")).isOne();
	}

	@Test
	void entityFromACallersTransactionIsReplayedWithItsTimestampIfTheMethodFlushes() {
		assertThatReplayIsComplete(() -> this.bookings.flushed(this.key).getBody());
	}

	@Test
	void entityFromANewTransactionWithinACallersIsReplayedWithItsTimestamp() {
		assertThatReplayIsComplete(() -> this.bookings.inNewTransaction(this.key).getBody());
	}

	private void assertThatReplayIsComplete(Supplier<Object> call) {
		String first = json(inTransaction(call));
		assertThat(json(inTransaction(call))).isEqualTo(first).contains("created").doesNotContain("null");
		assertThat(count("booking")).isOne();
	}

	@Test
	void lazyCollectionFromACallersTransactionIsReplayed() {
		Object first = inTransaction(() -> this.payments.labels(this.key));
		assertThat(this.statistics.getFlushCount()).isOne();
		Payments.Labels replayed = this.payments.labels(this.key);
		assertThat(replayed.labels()).isEqualTo(List.of("gold"));
		assertThat(json(replayed)).isEqualTo(json(first));
	}

	@Test
	void onlyTheOuterOfTwoIdempotentMethodsFlushes() {
		Response first = bank.post("outer", this.key, Instance.token()).expect(200);
		assertThat(this.statistics.getFlushCount()).as("the outer call and its commit").isEqualTo(2);
		assertThat(first.body()).contains("created").doesNotContain("null");
		assertThat(bank.post("outer", this.key, Instance.token())).isEqualTo(first);
	}

	private static Object inTransaction(Supplier<Object> work) {
		return bank.bean(TransactionTemplate.class).execute((status) -> work.get());
	}

	private static String json(Object value) {
		return bank.bean(JsonMapper.class).writeValueAsString(value);
	}

	private static long count(String rows) {
		return bank.bean(JdbcTemplate.class).queryForObject("select count(*) from " + rows, Long.class);
	}

	static class Bookings {

		private final EntityManager entities;

		Bookings(EntityManager entities) {
			this.entities = entities;
		}

		@Transactional
		@Idempotent(name = "bookings", key = "#key")
		public ResponseEntity<?> flushed(String key) {
			Booking booking = book();
			this.entities.flush();
			return ResponseEntity.ok(booking);
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@Idempotent(name = "new-transaction", key = "#key")
		ResponseEntity<?> inNewTransaction(String key) {
			return ResponseEntity.ok(book());
		}

		private Booking book() {
			Booking booking = new Booking();
			booking.account = this.entities.find(Account.class, 1L);
			this.entities.persist(booking);
			return booking;
		}

	}

	@RestController
	@Transactional
	static class Callers {

		private final EntityManager entities;

		private final Payments payments;

		private final Bookings bookings;

		Callers(EntityManager entities, Payments payments, Bookings bookings) {
			this.entities = entities;
			this.payments = payments;
			this.bookings = bookings;
		}

		/** Until its new account is saved, the booking cannot be flushed. */
		@PostMapping("/open/{call}")
		void open(@PathVariable String call, String key) {
			Booking booking = new Booking();
			booking.account = this.entities.find(Account.class, 1L);
			this.entities.persist(booking);
			this.entities.flush();
			booking.account = new Account();
			booking.account.id = 2;
			switch (call) {
				case "entity" -> this.payments.booking(key);
				case "lazy-collection" -> this.payments.labels(key);
				default -> this.bookings.inNewTransaction(key);
			}
			this.entities.persist(booking.account);
		}

		@PostMapping("/outer")
		@Idempotent(name = "outer", key = "#key")
		ResponseEntity<?> outer(String key) {
			return this.payments.booking(key);
		}

	}

}
