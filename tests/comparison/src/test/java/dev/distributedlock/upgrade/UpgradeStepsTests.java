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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.idempotency.ResultNotReplayableException;
import dev.distributedlock.internal.Sha256;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AliasFor;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Follows the upgrade steps in {@code CHANGELOG.md} that the tests of a feature do not
 * follow already. If the former program fails now, a test first shows that failure. The
 * steps for coroutines and reactive commits are in the class of the same name in
 * {@code tests/advice}.
 */
class UpgradeStepsTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final String WITHOUT_DATABASE = "redis|jdbc|jpa|hibernate|idempotency|jackson";

	private static final String WITHOUT_JPA = "redis|jpa|hibernate";

	private static ConfigurableApplicationContext shop;

	private static Bookings bookings;

	private static Payments payments;

	private static LockOperations locks;

	private static TransactionTemplate transactions;

	private static JdbcTemplate jdbc;

	@BeforeAll
	static void start() {
		shop = application("redis|data\\.jpa", Bookings.class, Payments.class, Masking.class, Postponing.class).run();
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

	@AfterEach
	void forgetSecret() {
		Sha256.useSecret(null);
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

	@Test
	void composedLockGetsANameOrAnAlias() {
		assertFailsAtStartup(application(WITHOUT_DATABASE, UnnamedImports.class), "'audit' has no effect on its lock");
		try (ConfigurableApplicationContext context = application(WITHOUT_DATABASE, Imports.class).run()) {
			assertThat(context.getBean(Imports.class).named("a.csv")).isEqualTo(LockKey.of("imports"));
			assertThat(context.getBean(Imports.class).aliased("a.csv").value()).contains("a.csv");
		}
	}

	@Test
	void variableThatResemblesTheSecretIsRenamed() {
		assertFailsAtStartup(withVariable("DISTRIBUTED_LOCK_SECRET_NAME"), "DISTRIBUTED_LOCK_SECRET_NAME");
		withVariable("SHOP_LOCK_SECRET_NAME").run().close();
	}

	@Test
	void parameterIsWrittenAsATemplate() {
		assertFailsAtStartup(application(WITHOUT_DATABASE, QuotedParameter.class), "order-#{#id}");
		assertThat(bookings.template(7)).isEqualTo(LockKey.of("orders", "order-7"));
	}

	@Test
	void differentLocksGetUnrelatedNames() {
		assertThat(bookings.user(7)).isNotEqualTo(bookings.newsletter(7));
	}

	@Test
	void lockIsTransactionScopedOnAllOfItsMethodsOrHasAnotherName() {
		assertFailsAtStartup(application(WITHOUT_JPA, MixedSavings.class), "inTransaction");
		try (ConfigurableApplicationContext context = application(WITHOUT_JPA, Savings.class).run()) {
			Savings savings = context.getBean(Savings.class);
			assertThat(List.of(savings.withdraw(1), savings.deposit(1), savings.report(1))).containsOnly(1L);
		}
	}

	@Test
	void unresolvedSecretIsListedInTheOtherSecrets() {
		String database = "spring.datasource.url=jdbc:h2:mem:upgraded-secret;DB_CLOSE_DELAY=-1";
		Supplier<SpringApplicationBuilder> application = () -> application(WITHOUT_JPA, Charges.class)
			.properties(database, "distributed-lock.secret=${SHOP_SECRET}");
		assertFailsAtStartup(application.get(), "placeholder without a value");
		// Earlier versions did not have this check.
		try (ConfigurableApplicationContext former = application.get()
			.initializers((context) -> context.addBeanFactoryPostProcessor((beans) -> ((BeanDefinitionRegistry) beans)
				.removeBeanDefinition("dev.distributedlock.fingerprintSecret")))
			.run()) {
			former.getBean(Charges.class).charge("key", () -> 1);
		}
		try (ConfigurableApplicationContext changed = application.get()
			.properties("SHOP_SECRET=the intended secret",
					"distributed-lock.idempotency.other-secrets[0]=\\${SHOP_SECRET}")
			.run()) {
			assertThat(changed.getBean(Charges.class).charge("key", () -> 2)).isOne();
		}
	}

	private static SpringApplicationBuilder withVariable(String name) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of(name, "shop-locks")));
		return application(WITHOUT_DATABASE).environment(environment);
	}

	private static void assertFailsAtStartup(SpringApplicationBuilder application, String message) {
		assertThatException().isThrownBy(() -> application.run().close()).withStackTraceContaining(message);
	}

	private static SpringApplicationBuilder application(String excludedPackages, Class<?>... beans) {
		String excluded = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.matches(".*\\.(" + excludedPackages + ")\\..*"))
			.collect(Collectors.joining(","));
		return new SpringApplicationBuilder(Root.class).sources(beans)
			.registerShutdownHook(false)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "distributed-lock.store=in-memory")
			// Takes precedence over the system property of .ci/older-boot.
			.initializers(TestPropertyValues.of("spring.autoconfigure.exclude=" + excluded)::applyTo);
	}

	@EnableAutoConfiguration
	static class Root {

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

		@DistributedLock(name = "orders", key = "order-#{#id}")
		LockKey template(long id) {
			return LockContext.current().key();
		}

		@DistributedLock(name = "user", key = "#id")
		LockKey user(long id) {
			return LockContext.current().key();
		}

		@DistributedLock(key = "'newsletter:' + #id")
		LockKey newsletter(long id) {
			return LockContext.current().key();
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

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Unnamed {

		String audit();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "imports")
	@interface Named {

		String audit();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Aliased {

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String audit();

	}

	static class UnnamedImports {

		@Unnamed(audit = "Import of #{#file}")
		void run(String file) {
		}

	}

	static class Imports {

		@Named(audit = "Import of #{#file}")
		LockKey named(String file) {
			return LockContext.current().key();
		}

		@Aliased(audit = "Import of #{#file}")
		LockKey aliased(String file) {
			return LockContext.current().key();
		}

	}

	static class QuotedParameter {

		@DistributedLock(name = "orders", key = "'order-#id'")
		void pay(long id) {
		}

	}

	@Transactional
	static class MixedSavings {

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		void withdraw(long id) {
		}

		@DistributedLock(name = "savings", key = "#id")
		void deposit(long id) {
		}

	}

	@Transactional
	static class Savings {

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		long withdraw(long id) {
			return id;
		}

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		long deposit(long id) {
			return id;
		}

		@DistributedLock(name = "reports", key = "#id")
		long report(long id) {
			return id;
		}

	}

	static class Charges {

		@Transactional
		@Idempotent(name = "charges", key = "#key", ignore = "work")
		int charge(String key, Supplier<Integer> work) {
			return work.get();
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
