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

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.Idempotent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AliasFor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for methods that are idempotent and also have a lock with a lease. */
@ExtendWith(OutputCaptureExtension.class)
class LockedPaymentsTests {

	private static final ExecutorService threads = Executors.newCachedThreadPool();

	private static final List<String> events = new CopyOnWriteArrayList<>();

	private static volatile Runnable meanwhile;

	private static ConfigurableApplicationContext context;

	private static Wallets wallets;

	private static JdbcTemplate jdbc;

	@BeforeAll
	static void start(CapturedOutput output) {
		context = Applications.with(Wallets.class).run();
		assertThat(output).doesNotContain("do NOT exclude");
		wallets = context.getBean(Wallets.class);
		jdbc = context.getBean(JdbcTemplate.class);
		jdbc.execute("create table payment (wallet bigint)");
	}

	@AfterAll
	static void stop() {
		threads.shutdownNow();
		context.close();
	}

	@BeforeEach
	void reset() {
		events.clear();
		meanwhile = () -> {
		};
		jdbc.execute("delete from payment; delete from distributed_lock_result");
	}

	static Stream<Payment> declarations() {
		return Stream.of(Wallets::pay, Wallets::reversed, Wallets::composed, Wallets::aliased, Wallets::sameName,
				Wallets::alsoInTransaction);
	}

	@ParameterizedTest
	@MethodSource("declarations")
	void leaseIsHeldUntilTheCommitAndOnlyTheKeyDecidesWhatIsARepeat(Payment payment) {
		String receipt = payment.make(wallets, "one", 7);
		assertThat(payment.make(wallets, "one", 7)).isEqualTo(receipt);
		assertThat(payment.make(wallets, "two", 7)).isNotEqualTo(receipt);
		assertThatExceptionOfType(IdempotencyMismatchException.class).isThrownBy(() -> payment.make(wallets, "one", 8))
			.matches((ex) -> ex.getSuppressed().length == 0);
		assertThat(events).containsExactly("locked 7", "committed under the lock", "locked 7",
				"committed under the lock");
		assertThat(paid()).isEqualTo(2);
		assertThat(context.getBean(DefaultLockRegistry.class).held()).isEmpty();
	}

	@Test
	void waitersHoldNoConnection() throws Exception {
		List<Future<String>> calls;
		try (LockLease busy = context.getBean(LockRegistry.class).acquire(LockRequest.of("wallets", 7))) {
			calls = IntStream.range(0, 30).mapToObj((i) -> threads.submit(() -> wallets.pay("k" + i / 2, 7))).toList();
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.until(() -> context.getBean(DefaultLockRegistry.class).waiting().size() == 30);
			assertThat(context.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections()).isZero();
			busy.ensureValid();
		}
		for (int i = 0; i < calls.size(); i += 2) {
			assertThat(calls.get(i).get()).isEqualTo(calls.get(i + 1).get());
		}
		assertThat(paid()).isEqualTo(15);
	}

	@Test
	void busyWalletAndBusyKeyAreRetryable() {
		meanwhile = () -> Stream.of(7, 8)
			.forEach((wallet) -> assertThat(CompletableFuture.runAsync(() -> wallets.impatient("k", wallet), threads))
				.failsWithin(Duration.ofMinutes(1))
				.withThrowableThat()
				.havingCause()
				.isInstanceOfSatisfying(LockBusyException.class, (ex) -> {
					assertThat(ex.isRetryable()).isTrue();
					assertThat(ex.lockName()).contains((wallet != 7) ? "impatient" : "wallets");
				}));
		wallets.impatient("k", 7);
		assertThat(paid()).isOne();
	}

	@Test
	void lostLeaseRollsBackThePaymentAndItsResult() {
		meanwhile = () -> {
			LockLease lease = LockContext.current();
			context.getBean(DefaultLockRegistry.class).revokeGrant(LockKey.of("wallets", 7), lease.token());
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !lease.isValid());
		};
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> wallets.pay("k", 7))
			.matches(LockLostException::isRetryable);
		assertThat(paid()).isZero();
		reset();
		wallets.pay("k", 7);
		assertThat(paid()).isOne();
	}

	@Test
	void callersTransactionKeepsTheLeaseAndItsRollbackFreesTheKey() {
		DefaultLockRegistry locks = context.getBean(DefaultLockRegistry.class);
		context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			assertThat(wallets.pay("k", 7)).isEqualTo(wallets.pay("k", 7));
			assertThat(locks.held()).isNotEmpty();
			status.setRollbackOnly();
		});
		assertThat(locks.held()).isEmpty();
		assertThat(paid()).isZero();
		wallets.pay("k", 7);
		assertThat(paid()).isOne();
	}

	private static int paid() {
		return jdbc.queryForObject("select count(*) from payment", Integer.class);
	}

	interface Payment {

		String make(Wallets wallets, String key, long wallet);

	}

	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@Transactional
	@Idempotent(name = "composed", key = "#key")
	@DistributedLock(name = "wallets", key = "#wallet")
	@interface ComposedPayment {

	}

	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@Transactional
	@Idempotent(name = "", key = "")
	@DistributedLock(name = "wallets")
	@interface AliasedPayment {

		@AliasFor(annotation = Idempotent.class)
		String name();

		@AliasFor(annotation = Idempotent.class)
		String key();

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String wallet();

		@AliasFor(annotation = DistributedLock.class)
		String leaseTime() default "20s";

	}

	static class Wallets {

		@Transactional
		@Idempotent(name = "payments", key = "#key")
		@DistributedLock(name = "wallets", key = "#wallet", waitTime = "1m")
		public String pay(String key, long wallet) {
			return debit(wallet);
		}

		@DistributedLock(name = "wallets", key = "#wallet")
		@Idempotent(name = "reversed", key = "#key")
		@Transactional
		public String reversed(String key, long wallet) {
			return debit(wallet);
		}

		@ComposedPayment
		public String composed(String key, long wallet) {
			return debit(wallet);
		}

		@AliasedPayment(name = "aliased", key = "#key", wallet = "#wallet")
		public String aliased(String key, long wallet) {
			return debit(wallet);
		}

		@Transactional
		@DistributedLock(name = "same", key = "#wallet")
		@Idempotent(name = "same", key = "#key")
		public String sameName(String key, long wallet) {
			return debit(wallet);
		}

		@Transactional
		@Idempotent(name = "three", key = "#key")
		@DistributedLock(name = "ledgers", key = "#wallet", inTransaction = true)
		@DistributedLock(name = "ledgers", key = "#wallet")
		public String alsoInTransaction(String key, long wallet) {
			return debit(wallet);
		}

		@Transactional
		@Idempotent(name = "impatient", key = "#key", waitTime = "0")
		@DistributedLock(name = "wallets", key = "#wallet", waitTime = "0")
		public String impatient(String key, long wallet) {
			return debit(wallet);
		}

		private static String debit(long wallet) {
			LockLease lease = LockContext.current();
			events.add("locked " + lease.key().value().replaceFirst(".*:", ""));
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					events.add(lease.isValid() ? "committed under the lock" : "committed after the release");
				}

			});
			jdbc.update("insert into payment values (?)", wallet);
			meanwhile.run();
			return UUID.randomUUID().toString();
		}

	}

}
