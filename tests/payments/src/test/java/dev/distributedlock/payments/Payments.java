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

import java.security.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonView;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.payments.Bank.Account;
import dev.distributedlock.payments.Bank.Booking;
import jakarta.persistence.EntityManager;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/**
 * Idempotent methods, beside what a team writes without the library.
 */
@RestController
@Transactional
class Payments {

	/** Counted outside the transaction, like calls to a payment provider. */
	static final Map<String, Integer> runs = new ConcurrentHashMap<>();

	private final EntityManager entities;

	private final JdbcTemplate jdbc;

	Payments(EntityManager entities, JdbcTemplate jdbc) {
		this.entities = entities;
		this.jdbc = jdbc;
	}

	@PostMapping("/caller")
	@Idempotent(name = "caller", key = "#key")
	String caller(String key) {
		return pay(key);
	}

	@PostMapping("/authentication")
	@Idempotent(name = "authentication", key = "#key")
	String authentication(String key, Authentication user) {
		return pay(key);
	}

	@PostMapping("/principal")
	@Idempotent(name = "principal", key = "#key")
	String principal(String key, Principal user) {
		return pay(key);
	}

	@PostMapping("/jwt")
	@Idempotent(name = "jwt", key = "#key")
	String jwt(String key, @AuthenticationPrincipal Jwt user) {
		return pay(key);
	}

	// tag::user[]
	@PostMapping("/payments")
	@Transactional
	@Idempotent(name = "payments", key = "#key")
	public String submit(@RequestHeader("Idempotency-Key") String key,
			@AuthenticationPrincipal(expression = "subject") String user) {
		return pay(key);
	}
	// end::user[]

	@PostMapping("/jwt-by-hand")
	String jwtByHand(String key, @AuthenticationPrincipal Jwt user) {
		return byHand(user.getSubject() + key, () -> pay(key));
	}

	@Idempotent(name = "any", key = "#key")
	String any(String key, Object user) {
		return pay(key);
	}

	@PostMapping("/charge")
	@Idempotent(name = "charge", key = "#key")
	Receipt charge(String key, @RequestBody Charge charge) {
		return new Receipt(pay(key), charge.metadata());
	}

	@PostMapping("/charge-by-hand")
	Receipt chargeByHand(String key, @RequestBody Charge charge) {
		return new Receipt(byHand(key, () -> pay(key)), charge.metadata());
	}

	@PostMapping("/booking")
	@Idempotent(name = "booking", key = "#key")
	ResponseEntity<?> booking(String key) {
		return ResponseEntity.ok(book());
	}

	@PostMapping("/booking-by-hand")
	ResponseEntity<?> bookingByHand(String key) {
		return ResponseEntity.ok(this.entities.find(Booking.class, byHand(key, () -> book().id)));
	}

	@PostMapping("/account")
	@JsonView(Bank.class)
	@Idempotent(name = "account", key = "#key")
	ResponseEntity<?> account(String key) {
		return ResponseEntity.ok(Map.of("account", book().account));
	}

	@PostMapping("/account-by-hand")
	@JsonView(Bank.class)
	ResponseEntity<?> accountByHand(String key) {
		byHand(key, () -> book().id);
		return ResponseEntity.ok(Map.of("account", this.entities.find(Account.class, 1L)));
	}

	@PostMapping("/projection")
	@Idempotent(name = "projection", key = "#key")
	ResponseEntity<?> projection(String key) {
		return ResponseEntity
			.ok(new SpelAwareProxyProjectionFactory().createProjection(Versioned.class, book().account));
	}

	@PostMapping("/hidden")
	@JsonView(Bank.class)
	@Idempotent(name = "hidden", key = "#key")
	Hidden hidden(String key) {
		return new Hidden(pay(key), List.copyOf(book().account.labels));
	}

	@PostMapping("/labels")
	@Idempotent(name = "labels", key = "#key")
	Labels labels(String key) {
		return new Labels(List.copyOf(book().account.labels), Instant.ofEpochSecond(1, 1));
	}

	@PostMapping("/conflict")
	@Idempotent(name = "conflict", key = "#key")
	String conflict(String key) {
		return openExistingAccount(key);
	}

	@PostMapping("/conflict-by-hand")
	String conflictByHand(String key) {
		return byHand(key, () -> openExistingAccount(key));
	}

	private static String pay(String key) {
		runs.merge(key, 1, Integer::sum);
		return UUID.randomUUID().toString();
	}

	private Booking book() {
		Booking booking = new Booking();
		booking.account = this.entities.find(Account.class, 1L);
		booking.account.cents++;
		this.entities.persist(booking);
		return booking;
	}

	private String openExistingAccount(String key) {
		pay(key);
		try {
			this.jdbc.update("insert into account (id, version, cents) values (1, 0, 0)");
			return "opened";
		}
		catch (DuplicateKeyException ex) {
			TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
			return "exists";
		}
	}

	/** Inserts a unique key first, and adds the result afterwards. */
	private String byHand(String key, Supplier<String> work) {
		if (this.jdbc.update("insert into processed (id) values (?) on conflict do nothing", key) == 0) {
			return this.jdbc.queryForObject("select result from processed where id = ?", String.class, key);
		}
		String result = work.get();
		if (!TransactionAspectSupport.currentTransactionStatus().isRollbackOnly()) {
			this.jdbc.update("update processed set result = ? where id = ?", result, key);
		}
		return result;
	}

	record Charge(String cvv, Map<String, Object> metadata) {
	}

	record Receipt(String id, Map<String, Object> metadata) {
	}

	record Labels(List<String> labels, @JsonFormat(pattern = "yyyy", timezone = "UTC") Instant time) {
	}

	record Hidden(@JsonView(Bank.class) String id, @JsonView(Account.class) List<String> labels) {

		Hidden {
			Objects.requireNonNull(labels);
		}

	}

	public interface Versioned {

		long getVersion();

	}

}
