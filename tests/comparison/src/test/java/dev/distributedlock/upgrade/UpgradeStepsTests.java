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
package dev.distributedlock.upgrade;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.idempotency.ResultNotReplayableException;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Follows the upgrade steps in {@code CHANGELOG.md} that the tests of a feature do not
 * follow already. If the former program fails now, a test first shows that failure. The
 * steps for mistakes that fail at startup are in {@link StartupStepsTests}. Those for
 * coroutines and reactive commits are in the class of the same name in
 * {@code tests/advice}.
 */
class UpgradeStepsTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static ConfigurableApplicationContext shop;

	private static Bookings bookings;

	private static Payments payments;

	private static LockOperations locks;

	private static TransactionTemplate transactions;

	private static JdbcTemplate jdbc;

	@BeforeAll
	static void start() {
		shop = Applications.without("redis|data\\.jpa", Bookings.class, Payments.class, Masking.class, Postponing.class)
			.run();
		bookings = shop.getBean(Bookings.class);
		payments = shop.getBean(Payments.class);
		locks = shop.getBean(LockOperations.class);
		transactions = shop.getBean(TransactionTemplate.class);
		jdbc = shop.getBean(JdbcTemplate.class);
	}

	@AfterAll
	static void stop() {
		shop.close();
	}

	@Test
	void streamInAReactiveTransactionIsCollectedFirst() {
		TransactionalOperator transaction = TransactionalOperator.create(new ReactiveTransactions());
		Flux<Integer> former = bookings.pending().concatMap(bookings::book);
		assertThatExceptionOfType(LockDeadlockException.class)
			.isThrownBy(() -> transaction.transactional(former).blockLast(PATIENCE));
		Flux<Integer> changed = bookings.pending()
			.collectList()
			.flatMapMany(Flux::fromIterable)
			.concatMap(bookings::book);
		assertThat(transaction.transactional(changed).collectList().block(PATIENCE)).containsExactly(1, 2, 3, 4, 5);
	}

	@Test
	void streamIsCollectedBeforeCallsThatSkip() {
		assertThatExceptionOfType(LockDeadlockException.class)
			.isThrownBy(() -> bookings.pending().concatMap(bookings::offer).blockLast(PATIENCE));
		Flux<Integer> changed = bookings.pending()
			.collectList()
			.flatMapMany(Flux::fromIterable)
			.concatMap(bookings::offer);
		assertThat(changed.collectList().block(PATIENCE)).containsExactly(1, 2, 3, 4, 5);
	}

	@Test
	void transactionCallsAMethodWithAMinimumHoldTimeOnceForEachKey() {
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> transactions.executeWithoutResult((status) -> List.of(1, 1).forEach(bookings::reprice)));
		List<Integer> repriced = transactions
			.execute((status) -> List.of(2, 2, 3).stream().distinct().map(bookings::reprice).toList());
		assertThat(repriced).containsExactly(2, 3);
	}

	@Test
	void futureThatCompletesAfterTheCommitIsWrappedInARecord() {
		CompletableFuture<String> mail = new CompletableFuture<>();
		transactions.executeWithoutResult((status) -> {
			assertThat(bookings.send(mail)).isNotDone();
			assertThat(bookings.send(mail)).failsWithin(PATIENCE)
				.withThrowableThat()
				.withCauseInstanceOf(LockBusyException.class);
		});
		mail.complete("sent");
		CompletableFuture<String> next = new CompletableFuture<>();
		List<Receipt> receipts = transactions.execute((status) -> List.of(bookings.queue(next), bookings.queue(next)));
		next.complete("sent");
		assertThat(receipts).extracting((receipt) -> receipt.mail().join()).containsExactly("sent", "sent");
	}

	@Test
	void futureThatNeedsNoLockIsWrappedInARecord() {
		LockRequest request = LockRequest.of("receipts", 1);
		Receipt receipt = locks.execute(request, (lease) -> new Receipt(new CompletableFuture<>()));
		assertThat(CompletableFuture.supplyAsync(() -> locks.execute(request, (lease) -> "next")))
			.succeedsWithin(PATIENCE);
		assertThat(receipt.mail()).isNotDone();
	}

	@Test
	void publisherComesFromAnAnnotatedMethodOrIsCreatedOutsideTheLock() {
		LockRequest request = LockRequest.of("seats", 1);
		assertThatIllegalStateException()
			.isThrownBy(() -> locks.execute(request, (lease) -> Mono.fromCallable(() -> 1)));
		assertThat(bookings.book(1).block(PATIENCE)).isOne();
		assertThat(Mono.fromCallable(() -> locks.execute(request, (lease) -> 1)).block(PATIENCE)).isOne();
	}

	@Test
	void entityIsRefreshedAfterAStatement() {
		jdbc.update("insert into wallet (id, cents) values (1, 0)");
		transactions.executeWithoutResult((status) -> {
			Wallet wallet = payments.entities().find(Wallet.class, 1L);
			jdbc.update("update wallet set cents = cents + 10 where id = 1");
			payments.entities().refresh(wallet);
			locks.run(LockRequest.of("deposits", "all"), (lease) -> wallet.cents += 5);
		});
		assertThat(jdbc.queryForObject("select cents from wallet where id = 1", Long.class)).isEqualTo(15);
	}

	@Test
	void idempotentMethodReturnsADtoInsteadOfAnEntity() {
		jdbc.update("insert into wallet (id, cents) values (2, 7)");
		assertThat(payments.entity(2).getBody()).isInstanceOf(Wallet.class);
		assertThatExceptionOfType(ResultNotReplayableException.class).isThrownBy(() -> payments.entity(2));
		assertThat(payments.dto(2).getBody()).isEqualTo(new Balance(7));
		jdbc.update("update wallet set cents = 8 where id = 2");
		assertThat(payments.dto(2).getBody()).isEqualTo(new Balance(7));
	}

	@Test
	void idempotentMethodTakesTheIdOfAnEntity() {
		jdbc.update("insert into wallet (id, cents) values (3, 0)");
		assertThat(List.of(payments.deposit("key", 3), payments.deposit("key", 3))).containsOnly(1L);
	}

	@Test
	void quotaIsChargedInTheMethod() {
		AtomicInteger quota = new AtomicInteger(10);
		assertThat(List.of(payments.pay("ann", "quota", quota::decrementAndGet),
				payments.pay("ann", "quota", quota::decrementAndGet)))
			.containsOnly(9);
		assertThat(quota).hasValue(9);
	}

	@Test
	void keyContainsTheTenant() {
		assertThat(payments.pay("acme", "order", () -> 1)).isOne();
		assertThat(payments.pay("globex", "order", () -> 2)).isEqualTo(2);
		assertThat(payments.pay("acme", "order", () -> 3)).isOne();
	}

	@Test
	void usersOfTheContainerHaveTheirNameInTheKeyOrRandomKeys() {
		assertThat(as("ann", () -> payments.pay("shop", "rent", () -> 1))).isOne();
		assertThatExceptionOfType(IdempotencyMismatchException.class)
			.isThrownBy(() -> as("bob", () -> payments.pay("shop", "rent", () -> 2)));
		Map.of("ann", 3, "bob", 4).forEach((user, amount) -> {
			assertThat(as(user, () -> payments.pay(user, "rent", () -> amount))).isEqualTo(amount);
			assertThat(as(user, () -> payments.pay(user, "rent", () -> 0))).isEqualTo(amount);
			String random = UUID.randomUUID().toString();
			assertThat(as(user, () -> payments.pay("shop", random, () -> amount))).isEqualTo(amount);
			assertThat(as(user, () -> payments.pay("shop", random, () -> 0))).isEqualTo(amount);
		});
	}

	@Test
	void methodMasksWhatTheTableMustNotHold() {
		payments.typedCard("in the aspect", "4111-1234");
		payments.typedCard("in the method", Card.mask("5500-1234"));
		assertThat(jdbc.queryForList("select result from distributed_lock_result", String.class))
			.anyMatch((result) -> result.contains("4111-"))
			.anyMatch((result) -> result.contains("*1234"))
			.noneMatch((result) -> result.contains("5500-"));
	}

	@Test
	void resultThatAnAspectCastsDeclaresItsClass() {
		payments.untypedCard("cast", "4111-1234");
		assertThatExceptionOfType(ClassCastException.class).isThrownBy(() -> payments.untypedCard("cast", "4111-1234"));
		assertThat(List.of(payments.typedCard("cast", "4111-1234"), payments.typedCard("cast", "4111-1234")))
			.containsOnly(new Card("*1234"));
	}

	@Test
	void aspectThatPostponesTheCallHasAnOrder() throws Exception {
		AtomicInteger runs = new AtomicInteger();
		payments.postponed("later", runs::incrementAndGet);
		payments.postponed("later", runs::incrementAndGet);
		assertThat(runs).hasValue(0);
		for (Callable<Object> call : shop.getBean(Postponing.class).calls) {
			assertThat(call.call()).isEqualTo(1);
		}
		assertThat(runs).hasValue(1);
	}

	private static int as(String user, Supplier<Integer> call) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setUserPrincipal(() -> user);
		RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
		try {
			return call.get();
		}
		finally {
			RequestContextHolder.resetRequestAttributes();
		}
	}

	record Receipt(CompletableFuture<String> mail) {
	}

	record Balance(long cents) {
	}

	record Card(String number) {

		static String mask(String number) {
			return "*" + number.substring(number.length() - 4);
		}

	}

	@Entity(name = "Wallet")
	public static class Wallet {

		@Id
		public long id;

		public long cents;

	}

	static class Bookings {

		@DistributedLock(name = "bookings")
		Flux<Integer> pending() {
			return Flux.range(1, 5);
		}

		@DistributedLock(name = "bookings", waitTime = "500ms")
		Mono<Integer> book(int seat) {
			return Mono.just(seat);
		}

		@DistributedLock(name = "bookings", waitTime = "0", whenBusy = WhenBusy.SKIP)
		Mono<Integer> offer(int seat) {
			return Mono.just(seat);
		}

		@DistributedLock(name = "prices", key = "#product", waitTime = "0", holdAtLeast = "10m")
		int reprice(int product) {
			return product;
		}

		@DistributedLock(name = "mails", waitTime = "0")
		CompletableFuture<String> send(CompletableFuture<String> mail) {
			return mail;
		}

		@DistributedLock(name = "outbox", waitTime = "0")
		Receipt queue(CompletableFuture<String> mail) {
			return new Receipt(mail);
		}

	}

	@Transactional
	static class Payments {

		@PersistenceContext
		private EntityManager entities;

		EntityManager entities() {
			return this.entities;
		}

		@Idempotent(name = "entity", key = "#id")
		ResponseEntity<?> entity(long id) {
			return ResponseEntity.ok(this.entities.find(Wallet.class, id));
		}

		@Idempotent(name = "dto", key = "#id")
		ResponseEntity<Balance> dto(long id) {
			return ResponseEntity.ok(new Balance(this.entities.find(Wallet.class, id).cents));
		}

		@Idempotent(name = "deposits", key = "#key")
		long deposit(String key, long wallet) {
			return ++this.entities.find(Wallet.class, wallet).cents;
		}

		@Idempotent(name = "payments", key = "{#tenant, #key}", ignore = "work")
		int pay(String tenant, String key, Supplier<Integer> work) {
			return work.get();
		}

		@Idempotent(name = "typed", key = "#key")
		Card typedCard(String key, String number) {
			return new Card(number);
		}

		@Idempotent(name = "untyped", key = "#key")
		Object untypedCard(String key, String number) {
			return new Card(number);
		}

		@Idempotent(name = "postponed", key = "#key", ignore = "work")
		int postponed(String key, Supplier<Integer> work) {
			return work.get();
		}

	}

	@Aspect
	static class Masking {

		@Around("execution(* dev.distributedlock.upgrade..*Card(..))")
		Card mask(ProceedingJoinPoint call) throws Throwable {
			return new Card(Card.mask(((Card) call.proceed()).number()));
		}

	}

	@Aspect
	@Order(0)
	static class Postponing {

		private final List<Callable<Object>> calls = new ArrayList<>();

		@Around("execution(* dev.distributedlock.upgrade..postponed(..))")
		int postpone(ProceedingJoinPoint call) {
			this.calls.add(() -> {
				try {
					return call.proceed();
				}
				catch (Throwable ex) {
					throw new IllegalStateException(ex);
				}
			});
			return 0;
		}

	}

	/** Reactive transactions without a database. */
	@SuppressWarnings("serial")
	private static final class ReactiveTransactions extends AbstractReactiveTransactionManager {

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager resources) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager resources, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager resources, GenericReactiveTransaction status) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager resources,
				GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

}
