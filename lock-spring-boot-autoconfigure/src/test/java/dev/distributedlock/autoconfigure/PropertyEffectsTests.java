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
package dev.distributedlock.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.actuate.endpoint.LocksEndpoint;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointAutoConfiguration;
import dev.distributedlock.autoconfigure.event.LockEventAutoConfiguration;
import dev.distributedlock.autoconfigure.fencing.jdbc.JdbcFencingGuardAutoConfiguration;
import dev.distributedlock.autoconfigure.store.DisabledLocksAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.web.LockProblemDetailsAutoConfiguration;
import dev.distributedlock.event.LockAcquiredEvent;
import dev.distributedlock.event.LockEventPublisher;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.call.TransactionLockAdvisor;
import dev.distributedlock.internal.Sha256;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.PropertyTable;
import dev.distributedlock.web.LockExceptionHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.slf4j.MDC;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.assertj.AssertableWebApplicationContext;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Each general property reaches the component that acts on it.
 */
class PropertyEffectsTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 7);

	private static final Function<AssertableWebApplicationContext, ?> STARTS = (
			context) -> context.getStartupFailure() == null;

	private final PropertyTable<AssertableWebApplicationContext> table = new PropertyTable<>(
			(properties, test) -> runner().withPropertyValues(properties).run(test::accept));

	@AfterEach
	void forgetSecret() {
		Sha256.useSecret(null);
	}

	@TestFactory
	Stream<DynamicTest> eachPropertyTakesEffect() {
		engine();
		options("defaults.");
		options("locks.orders.");
		fencing();
		beans();
		return this.table.tests();
	}

	private void engine() {
		this.table.row("command-timeout=7s", registry("engine.policy.timeout"), 7_000_000_000L);
		this.table.row("shutdown-timeout=7s", registry("shutdownTimeout"), "PT7S");
		this.table.row("deadlock-detection=fail", registry("deadlocks.mode"), "FAIL");
		this.table.row("hand-over.max-passes=7", registry("engine.policy.handOver.maxPasses"), 7);
		this.table.row("hand-over.max-time=7s", registry("engine.policy.handOver.maxTime"), "PT7S");
		this.table.row("release.asynchronous=true", registry("engine.policy.handOver.asynchronous"), true);
		this.table.row("instance-name=seven", locked(
				(context) -> context.getBean(LockMonitor.class).findHolder(ORDER.key()).orElseThrow().instance()),
				"seven");
		this.table.row("key-prefix=shop", PropertyEffectsTests::hasPrefixedKey, true);
		this.table.row("logging.mdc=true", locked((context) -> MDC.get("lock.name")), "orders");
		this.table.row("logging.keys=plain", locked((context) -> MDC.get("lock.key")), "orders:7", "logging.mdc=true");
		this.table.row("logging.keys=plain",
				(context) -> ReflectionTestUtils.getField(context.getBean(TransactionLockAdvisor.class), "keys"),
				"PLAIN");
		this.table.row("secret=seven", locked((context) -> {
			forgetSecret();
			return MDC.get("lock.key");
		}), "sha256/ea2c71e8", "logging.mdc=true");
	}

	private void options(String prefix) {
		this.table.row(prefix + "wait-time=7s", resolved("waitTime"), "PT7S");
		this.table.row(prefix + "lease-time=7s", resolved("leaseTime"), "PT7S");
		this.table.row(prefix + "renew=false", resolved("renewed"), false);
		this.table.row(prefix + "max-hold=7m", resolved("maxHold"), "PT7M");
		this.table.row(prefix + "warn-after=7m",
				resolved("warnAfter").andThen((limit) -> ReflectionTestUtils.getField(limit, "time")), "PT7M");
		this.table.row(prefix + "hold-at-least=7s", resolved("holdAtLeast"), "PT7S");
		this.table.row(prefix + "max-waiting=0", resolved("maxWaiting"), 0);
		this.table.row(prefix + "max-keys=1",
				(context) -> catchThrowable(() -> context.getBean(LockRegistry.class)
					.acquireAll(List.of(ORDER, LockRequest.of("orders", 8)))
					.close()) instanceof InvalidLockKeyException,
				true);
	}

	private void fencing() {
		String create = "fencing.jdbc.initialize-schema=always";
		String script = "fencing.jdbc.script=classpath:dev/distributedlock/fencing/jdbc/missing.sql";
		Function<AssertableWebApplicationContext, ?> guarded = (context) -> ReflectionTestUtils
			.getField(context.getBean(JdbcFencingGuard.class), "table");
		this.table.row(create,
				(context) -> new JdbcTemplate(context.getBean(DataSource.class)).queryForList("show tables").size(), 1);
		this.table.row("fencing.jdbc.table=fences", guarded, "fences");
		this.table.row("jdbc.schema=shop", guarded, "shop.distributed_lock_fence");
		this.table.row(script, STARTS, false, create);
		this.table.row("fencing.jdbc.platform=missing", STARTS, false, create);
		this.table.row("fencing.jdbc.continue-on-error=true", STARTS, true, create, "jdbc.schema=missing");
	}

	private void beans() {
		this.table.row("enabled=false", STARTS, true, "store=redis");
		this.table.row("store=none", count(LockRegistry.class), 0);
		this.table.row("defaults.permits=2", STARTS, false);
		this.table.row("locks.orders.permits=0", STARTS, false);
		this.table.row("locks.orders.permits=5", holders(ORDER.permits(2)), 5);
		this.table.row("locks.orders.permits=1", holders(ORDER.permits(2)), 1);
		this.table.row("aop.order=7", (context) -> context.getBean(DistributedLockAdvisor.class).getOrder(), 7);
		this.table.row("events.enabled=false", count(LockEventPublisher.class), 0);
		this.table.row("leader.elections=a,b", count(LeaderElection.class), 2);
		this.table.row("revocation.enabled=true",
				(context) -> catchThrowable(() -> context.getBean(LocksEndpoint.class).revoke("orders", 1, "7", null)),
				"null");
		this.table.row("web.problem-details.enabled=false", count(LockExceptionHandler.class), 0);
		this.table.row("web.problem-details.include-message=true",
				(context) -> context.getBean(LockExceptionHandler.class)
					.respond(new LockBusyException("seven"))
					.toString()
					.contains("seven"),
				true);
	}

	@Test
	void permitsLeaveExclusiveAndSharedLocksAlone() {
		runner().withPropertyValues("distributed-lock.locks.orders.permits=5").run((context) -> {
			assertThat(holders(ORDER).apply(context)).isEqualTo(1);
			assertThat(holders(ORDER.shared()).apply(context)).isEqualTo(8);
		});
	}

	@Test
	void listenerThatIsAddedLaterGetsEvents() {
		runner().run((context) -> {
			CompletableFuture<Object> event = new CompletableFuture<>();
			context.addApplicationListener(ApplicationListener.forPayload(event::complete));
			context.getBean(LockRegistry.class).acquire(ORDER).close();
			assertThat(event).succeedsWithin(Duration.ofSeconds(30)).isInstanceOf(LockAcquiredEvent.class);
		});
	}

	/** Returns how many of eight callers get the lock. */
	private static Function<AssertableWebApplicationContext, ?> holders(LockRequest request) {
		return (context) -> {
			List<LockLease> leases = Stream
				.generate(() -> context.getBean(LockRegistry.class)
					.tryAcquire(request.waitTime(Duration.ZERO))
					.map(LockLease::detach))
				.limit(8)
				.flatMap(Optional::stream)
				.toList();
			leases.forEach(LockLease::close);
			return leases.size();
		};
	}

	private static Function<AssertableWebApplicationContext, ?> count(Class<?> type) {
		return (context) -> context.getBeansOfType(type).size();
	}

	private static Function<AssertableWebApplicationContext, ?> locked(
			Function<AssertableWebApplicationContext, ?> body) {
		return (context) -> context.getBean(LockOperations.class).execute(ORDER, (lease) -> body.apply(context));
	}

	private static Function<AssertableWebApplicationContext, ?> resolved(String option) {
		return registry("acquirer").andThen((acquirer) -> {
			Object call = ReflectionTestUtils.invokeMethod(acquirer, "resolve", ORDER, Duration.ofDays(1),
					Call.blocking(), Thread.currentThread());
			return ReflectionTestUtils.getField(call, option);
		});
	}

	private static Function<AssertableWebApplicationContext, ?> registry(String path) {
		return (context) -> new DirectFieldAccessor(context.getBean(LockRegistry.class)).getPropertyValue(path);
	}

	/** The in-memory store itself needs no prefix. */
	private static boolean hasPrefixedKey(AssertableWebApplicationContext context) {
		LockStore store = new DelegatingLockStore(new InMemoryLockStore()) {
			@Override
			public StoreTraits traits() {
				return StoreTraits.PLAIN;
			}
		};
		AtomicBoolean found = new AtomicBoolean();
		runner().withBean(LockStore.class, () -> store)
			.withInitializer((other) -> other.getEnvironment()
				.getPropertySources()
				.addFirst(context.getEnvironment().getPropertySources().get("test")))
			.run((other) -> other.getBean(LockOperations.class)
				.run(ORDER, (lease) -> found
					.set(store.holder(LockKey.parse(":shop:orders:7")).toCompletableFuture().join().isPresent())));
		return found.get();
	}

	private static WebApplicationContextRunner runner() {
		return new WebApplicationContextRunner()
			.withPropertyValues("distributed-lock.store=in-memory", "management.endpoints.web.exposure.include=locks")
			.withBean(DataSource.class,
					() -> new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
						.generateUniqueName(true)
						.build())
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DisabledLocksAutoConfiguration.class, DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, LockEventAutoConfiguration.class,
					JdbcFencingGuardAutoConfiguration.class, LocksEndpointAutoConfiguration.class,
					LockProblemDetailsAutoConfiguration.class));
	}

}
