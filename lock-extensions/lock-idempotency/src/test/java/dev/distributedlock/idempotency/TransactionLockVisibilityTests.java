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

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.actuate.endpoint.LocksEndpoint;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointAutoConfiguration;
import dev.distributedlock.autoconfigure.observation.LockMetricsAutoConfiguration;
import dev.distributedlock.autoconfigure.settings.LockProperties;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.interceptor.call.TransactionLockAdvisor;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionLocksAutoConfiguration;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aop.framework.Advised;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests what meters, the log and the endpoint report about transaction-scoped locks and
 * idempotent methods, and which properties these accept.
 */
class TransactionLockVisibilityTests {

	private static final String FINGERPRINT = LockKeyDisplay.FINGERPRINT.text(LockKey.of("savings", "alice"));

	private final Logger logger = (Logger) LoggerFactory.getLogger("dev.distributedlock.locks");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withBean(Bank.class)
		.withBean(SimpleMeterRegistry.class, SimpleMeterRegistry::new)
		.withPropertyValues("distributed-lock.store=in-memory", "management.endpoints.web.exposure.include=locks",
				"distributed-lock.revocation.enabled=true", "management.endpoint.locks.roles=OPS")
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
				InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
				DistributedLockAopAutoConfiguration.class, TransactionLocksAutoConfiguration.class,
				IdempotencyAutoConfiguration.class, MetricsAutoConfiguration.class, LockMetricsAutoConfiguration.class,
				LocksEndpointAutoConfiguration.class));

	@BeforeEach
	void recordLog() {
		this.log.start();
		this.logger.addAppender(this.log);
		this.logger.setLevel(Level.TRACE);
	}

	@AfterEach
	void restoreLog() {
		this.logger.detachAppender(this.log);
		this.logger.setLevel(null);
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "in-memory" })
	void outcomesAreCountedAndLoggedButDoNotReachListeners(String store) {
		Events events = new Events();
		this.runner.withPropertyValues("distributed-lock.store=" + store)
			.withBean(Events.class, () -> events)
			.run((context) -> {
				Bank bank = context.getBean(Bank.class);
				bank.withdraw("alice", () -> CompletableFuture.runAsync(() -> {
					assertThatExceptionOfType(LockBusyException.class)
						.isThrownBy(() -> bank.withdraw("alice", () -> ""));
					bank.skip("alice");
				}).join());
				Thread.currentThread().interrupt();
				assertThat(catchThrowable(() -> bank.skip("alice"))).isNotNull();
				assertThat(Thread.interrupted()).isTrue();
				assertThat(attempts(context, "savings"))
					.isEqualTo(Map.of("acquired", 1.0, "timeout", 1.0, "skipped", 1.0, "interrupted", 1.0));
				assertThat(markers()).containsExactly("lock-acquired", "lock-not-acquired", "lock-not-acquired",
						"lock-not-acquired");
				assertThat(this.log.list.toString()).contains(FINGERPRINT).doesNotContain("alice");
				assertThat(events.names).isEmpty();
			});
	}

	@Test
	void runAndReplayAreLoggedAndAMismatchIsNeither() {
		this.runner.withPropertyValues("distributed-lock.store=none").run((context) -> {
			Bank bank = context.getBean(Bank.class);
			bank.tip("alice", 1);
			bank.tip("alice", 1);
			assertThatExceptionOfType(IdempotencyMismatchException.class).isThrownBy(() -> bank.tip("alice", 2));
			assertThat(attempts(context, "tips")).isEqualTo(Map.of("acquired", 3.0));
			assertThat(markers()).containsOnlyOnce("lock-idempotent-run", "lock-idempotent-repeated");
			assertThat(this.log.list.toString()).doesNotContain("alice");
		});
	}

	@Test
	void busyLockOfAnIdempotentMethodIsNotCountedForItsKey() {
		this.runner.run((context) -> {
			Bank bank = context.getBean(Bank.class);
			bank.withdraw("alice",
					() -> CompletableFuture.supplyAsync(() -> catchThrowable(() -> bank.transfer("1", "alice")))
						.join());
			bank.transfer("1", "alice");
			assertThat(attempts(context, "savings")).isEqualTo(Map.of("acquired", 2.0, "timeout", 1.0));
			assertThat(attempts(context, "transfers")).isEqualTo(Map.of("acquired", 1.0));
		});
	}

	@Test
	void failuresOfTheDatabaseAreErrorsAndThoseOfTheMethodAreNot() {
		this.runner.run((context) -> {
			Bank bank = context.getBean(Bank.class);
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			assertThatExceptionOfType(CannotCreateTransactionException.class)
				.isThrownBy(() -> bank.withdraw("alice", () -> {
					throw new CannotCreateTransactionException("planned by test");
				}));
			new JdbcTemplate(pool).execute("drop all objects");
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> bank.skip("alice"));
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> bank.tip("alice", 1));
			pool.close();
			assertThatExceptionOfType(CannotCreateTransactionException.class).isThrownBy(() -> bank.skip("alice"));
			assertThat(attempts(context, "savings")).isEqualTo(Map.of("acquired", 1.0, "error", 2.0));
			assertThat(attempts(context, "tips")).isEqualTo(Map.of("error", 1.0));
		});
	}

	@Test
	void callThatOtherAdviceEndsBeforeTheLockIsNoAttempt() {
		this.runner.run((context) -> {
			Bank bank = context.getBean(Bank.class);
			Advised proxy = (Advised) bank;
			proxy.addAdvice(proxy.indexOf(context.getBean(TransactionLockAdvisor.class)),
					(MethodInterceptor) (call) -> {
						if (call.getArguments()[0].equals("mallory")) {
							throw new SecurityException("planned by test");
						}
						return "cached";
					});
			assertThat(bank.withdraw("alice", () -> "ran")).isEqualTo("cached");
			assertThatExceptionOfType(SecurityException.class).isThrownBy(() -> bank.skip("mallory"));
			assertThat(attempts(context, "savings")).isEmpty();
			assertThat(markers()).isEmpty();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "in-memory" })
	void onlyMetersWithKnownValuesExistFromStartup(String store) {
		this.runner
			.withPropertyValues("distributed-lock.store=" + store, "distributed-lock.locks.sav-ings.wait-time=1s",
					"distributed-lock.locks.code.wait-time=1s")
			.run((context) -> assertThat(context.getBean(MeterRegistry.class).getMeters())
				.filteredOn((meter) -> String.valueOf(meter.getId().getTag("lock.name")).startsWith("sav"))
				.map((meter) -> meter.getId().getName() + " " + meter.getId().getTag("lock.store"))
				.containsOnly("distributed.lock.attempts transaction", "distributed.lock.acquire transaction"));
	}

	@Test
	void endpointRefersToTheDatabaseHoweverTheLockIsAddressed() {
		this.runner.withBean(Unnamed.class).run((context) -> {
			LocksEndpoint endpoint = context.getBean(LocksEndpoint.class);
			assertThat(List.<Object>of(endpoint.holder("savings", null, null),
					endpoint.holder("savings", "alice", null), endpoint.holder("savings", FINGERPRINT, null),
					endpoint.holder("unnamed", FINGERPRINT, null), endpoint.holder("any", null, "savings:alice"),
					endpoint.holder("tips", "1", null), endpoint.holder("42", null, null)))
				.map(TransactionLockVisibilityTests::json)
				.allSatisfy((holder) -> {
					assertThat(present(holder)).doesNotContain("held", "locks");
					assertThat(holder.path("note").toString()).contains("database");
				});
			assertThat(List.<Object>of(endpoint.revoke("savings", 1, "alice", null),
					endpoint.revoke("savings", 1, null, null), endpoint.revoke("unnamed", 1, FINGERPRINT, null)))
				.allSatisfy((outcome) -> assertThat(json(outcome).path("reason").toString()).contains("database"));
			assertThat(present(json(endpoint.locks(true, "savings", null, null, null)))).contains("note");
			assertThat(present(json(endpoint.locks(true, "code", null, null, null)))).doesNotContain("note");
			assertThat(json(endpoint.holder("code", FINGERPRINT, null)).path("held").toString()).isEqualTo("false");
		});
	}

	@Test
	void leaseThatCodeAcquiresUnderTheSameNameIsCountedFoundAndRevoked() {
		this.runner.run((context) -> {
			LocksEndpoint endpoint = context.getBean(LocksEndpoint.class);
			LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("savings", "alice")).detach();
			assertThat(context.getBean(MeterRegistry.class).get("distributed.lock.active").gauge().value()).isOne();
			assertThat(attempts(context, "savings")).isEmpty();
			assertThat(json(endpoint.holder("savings", null, null)).path("held").asBoolean()).isTrue();
			assertThat(json(endpoint.revoke("savings", lease.token(), "alice", null)).path("revoked").asBoolean())
				.isTrue();

		});
	}

	/** Also fails for a new property that is neither applied nor rejected. */
	@Test
	void eachPropertyThatCannotApplyFailsAtStartup() {
		List<String> properties = Stream.of(LockProperties.class.getRecordComponents())
			.filter((option) -> !List.of("waitTime", "maxWaiting", "maxKeys").contains(option.getName()))
			.flatMap((option) -> Stream.of(property("savings", option), property("tips", option)))
			.toList();
		this.runner.withPropertyValues(properties.toArray(String[]::new))
			.run((context) -> assertThat(properties).allSatisfy((property) -> assertThat(context).getFailure()
				.hasMessageContainingAll(property.substring(0, property.indexOf('=')), "Bank.withdraw", "Remove")));
	}

	@Test
	void limitOfKeysIsRejectedOnlyForARow() {
		this.runner.withPropertyValues("distributed-lock.locks.savings.max-keys=500")
			.run((context) -> assertThat(context).hasNotFailed());
		this.runner.withPropertyValues("distributed-lock.locks.tips.max-keys=500")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("distributed-lock.locks.tips.max-keys", "Remove"));
	}

	@Test
	void defaultsAndPropertiesOfALeaseWithTheSameNameAreAcceptedAndNotShownAsInEffect() {
		this.runner.withBean(Leased.class)
			.withPropertyValues("distributed-lock.defaults.max-hold=1m", "distributed-lock.locks.savings.lease-time=7s",
					"distributed-lock.locks.tips.wait-time=1s", "distributed-lock.locks.tips.max-waiting=3",
					"distributed-lock.locks.tips.permits=1")
			.run((context) -> {
				JsonNode all = json(context.getBean(LocksEndpoint.class).locks(null, null, null, null, null));
				assertThat(all.path("definitions").values()).hasSize(6).allSatisfy((lock) -> {
					boolean leased = lock.path("location").asString().contains("Leased");
					assertThat(lock.path("inTransaction").asBoolean(false)).isEqualTo(!leased);
					if (leased) {
						assertThat(present(lock.path("options"))).contains("leaseTime", "maxHold");
					}
					else {
						assertThat(present(lock.path("options"))).isNotEmpty().isSubsetOf("waitTime", "maxWaiting");
						assertThat(present(lock.path("configured"))).isSubsetOf("waitTime", "maxWaiting");
					}
				});
				assertThat(context.getBean(MeterRegistry.class)
					.get("distributed.lock.acquire")
					.tag("lock.name", "savings")
					.timers()).map((timer) -> timer.getId().getTag("lock.store"))
					.containsOnly("transaction", "in-memory");
			});
	}

	private static String property(String lock, RecordComponent option) {
		return "distributed-lock.locks." + lock + "."
				+ option.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT) + "="
				+ Map.of(Duration.class, "7s", Boolean.class, "true", Integer.class, "7").get(option.getType());
	}

	private static Map<String, Double> attempts(ApplicationContext context, String name) {
		return context.getBean(MeterRegistry.class)
			.get("distributed.lock.attempts")
			.tags("lock.name", name, "lock.store", "transaction")
			.counters()
			.stream()
			.filter((counter) -> counter.count() > 0)
			.collect(Collectors.toMap((counter) -> counter.getId().getTag("outcome"), Counter::count));
	}

	private List<String> markers() {
		return this.log.list.stream()
			.filter((event) -> event.getMarkerList() != null)
			.map((event) -> event.getMarkerList().get(0).getName())
			.toList();
	}

	private static JsonNode json(Object descriptor) {
		return JsonMapper.shared().valueToTree(descriptor);
	}

	private static List<String> present(JsonNode object) {
		return object.propertyNames().stream().filter(object::hasNonNull).toList();
	}

	static class Bank {

		@Transactional
		@DistributedLock(name = "savings", key = "#account", inTransaction = true, waitTime = "20ms")
		public Object withdraw(String account, Supplier<Object> work) {
			return work.get();
		}

		@Transactional
		@DistributedLock(name = "savings", key = "#account", inTransaction = true, waitTime = "0",
				whenBusy = WhenBusy.SKIP)
		public void skip(String account) {
		}

		@Transactional
		@Idempotent(name = "tips", key = "#key")
		public long tip(String key, long cents) {
			return cents;
		}

		@Transactional
		@Idempotent(name = "transfers", key = "#key")
		@DistributedLock(name = "savings", key = "#account", inTransaction = true, waitTime = "20ms")
		public void transfer(String key, String account) {
		}

	}

	static class Unnamed {

		@Transactional
		@DistributedLock(key = "#id", inTransaction = true)
		public void close(long id) {
		}

	}

	static class Leased {

		@DistributedLock(name = "savings", key = "#account")
		public void print(String account) {
		}

	}

	static class Events implements LockListener {

		private final List<String> names = new CopyOnWriteArrayList<>();

		@Override
		public void acquired(LockLease lease, Duration waited) {
			this.names.add(lease.name());
		}

		@Override
		public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
			this.names.add(request.name());
		}

	}

}
