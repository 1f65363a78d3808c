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
package dev.distributedlock.actuate.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.StoredLockDescriptor;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointAutoConfiguration;
import dev.distributedlock.autoconfigure.observation.LockMetricsAutoConfiguration;
import dev.distributedlock.observation.LockMetrics;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a name leads to a stuck lock on another instance, and that the endpoint
 * accepts whatever it shows.
 */
class StuckLockTests {

	private final AtomicLong nanos = new AtomicLong();

	private final InMemoryLockStore data = new InMemoryLockStore(this.nanos::get);

	private int maxListed = Integer.MAX_VALUE;

	private final LockStore store = new DelegatingLockStore(this.data) {

		@Override
		public CompletionStage<List<StoredLock>> list(LockKey within, int limit) {
			return (limit <= StuckLockTests.this.maxListed) ? super.list(within, limit)
					: CompletableFuture.failedStage(new LockStoreException("planned by test", null, true));
		}

	};

	private final ApplicationContextRunner instance = new ApplicationContextRunner()
		.withPropertyValues("management.endpoints.web.exposure.include=locks",
				"distributed-lock.revocation.enabled=true")
		.withBean(LockStore.class, () -> this.store, (bean) -> bean.setDestroyMethodName(""))
		.withBean(Shop.class)
		.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
				DistributedLockAopAutoConfiguration.class, LocksEndpointAutoConfiguration.class));

	@ParameterizedTest
	@ValueSource(strings = { "never", "always" })
	void eachKindOfLockIsRevokedByWhatItsNameShows(String showValues) {
		this.instance
			.run((stuck) -> this.instance.withPropertyValues("management.endpoint.locks.show-values=" + showValues)
				.run((healthy) -> {
					LocksEndpoint endpoint = healthy.getBean(LocksEndpoint.class);
					Shop shop = stuck.getBean(Shop.class);
					List<Consumer<Runnable>> calls = List.of((work) -> shop.pay("alice:1%", work),
							(work) -> shop.bill("alice", 7, work), (work) -> shop.unnamed("alice:1", work), shop::whole,
							(work) -> shop.whole(7, work), shop::report, (work) -> stuck.getBean(LockOperations.class)
								.execute(LockRequest.of("code", "alice", 7), (lease) -> {
									work.run();
									return null;
								}));
					for (Consumer<Runnable> call : calls) {
						assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> call.accept(() -> {
							String name = LockContext.current().name();
							assertThat(endpoint.holder(name, null, null).held()).isNotEqualTo(false);
							// Only its own instance knows which key without a name
							// belongs to a method.
							HolderDescriptor shown = (name.equals("Shop.unnamed") ? stuck.getBean(LocksEndpoint.class)
									: endpoint)
								.holder(name, null, null);
							assertThat(shown.held()).as(name).isTrue();
							assertThat(endpoint.locks(true, name, null, null, null).stored()).as(name).hasSize(1);
							assertThat(endpoint.holder(name, shown.key(), null).holder()).isEqualTo(shown.holder());
							assertThat(endpoint.holder("unnamed", null, shown.key()).holder())
								.isEqualTo(shown.holder());
							long token = shown.holder().token();
							assertThat(endpoint.revoke(name, token - 1, shown.key(), null).revoked()).isFalse();
							RevocationDescriptor outcome = endpoint.revoke(name, token, shown.key(), null);
							assertThat(outcome.revoked()).as(name).isTrue();
							assertThat(endpoint.holder(name, null, null).held()).isFalse();
							assertThat(endpoint.revoke(name, token, shown.key(), null).revoked()).isFalse();
							if (showValues.equals("never")) {
								assertThat(shown + " " + outcome).doesNotContain("alice");
							}
						}));
					}
				}));
	}

	@Test
	void oldestOfThousandsComeFirstAndAnyOfThemCanBeRevoked() {
		List<LockKey> keys = IntStream.range(0, 5000).mapToObj((order) -> LockKey.of("orders", order)).toList();
		List<Long> tokens = keys.stream().map(this::hold).toList();
		withEndpoint((endpoint) -> {
			HolderDescriptor shown = endpoint.holder("orders", null, null);
			assertThat(shown.truncated()).isTrue();
			assertThat(shown.locks()).extracting(StoredLockDescriptor::key)
				.isEqualTo(keys.stream().limit(100).map((key) -> "orders:" + fingerprint(key)).toList());
			assertThat(endpoint.locks(true, null, LocksEndpoint.State.HELD, null, null).stored())
				.isEqualTo(shown.locks());
			for (int i = 0; i < 5000; i += 499) {
				assertThat(endpoint.revoke("orders", tokens.get(i), fingerprint(keys.get(i)), null).revoked()).isTrue();
			}
		});
	}

	@Test
	void lockOfOtherCodeIsNotAttributedToAMethodWithoutAName() {
		LockKey other = LockKey.of("migration");
		hold(other);
		withEndpoint((endpoint) -> {
			HolderDescriptor shown = endpoint.holder("Shop.unnamed", null, null);
			assertThat(shown).hasAllNullFieldsOrPropertiesExcept("name", "locks", "note");
			assertThat(shown.note()).contains("holder's log");
			assertThat(shown.locks()).extracting(StoredLockDescriptor::key).containsExactly(fingerprint(other));
		});
	}

	@Test
	void runningCallIsListedBeforeLocksThatOnlyAMinimumHoldTimeKeeps() {
		IntStream.range(0, 150).forEach((order) -> hold(LockKey.of("orders", order)));
		this.instance.withPropertyValues("distributed-lock.locks.orders.hold-at-least=1h")
			.run((context) -> context.getBean(Shop.class).pay("alice", () -> {
				HolderDescriptor shown = context.getBean(LocksEndpoint.class).holder("orders", null, null);
				assertThat(shown.key()).isEqualTo("orders:sha256/8314733e");
				assertThat(shown.note()).contains("holdAtLeast");
			}));
	}

	@Test
	void nameThatIsDeclaredWithoutAKeyAlsoListsTheKeysOfOtherCode() {
		hold(LockKey.of("stock", 42));
		withEndpoint((endpoint) -> assertThat(endpoint.holder("stock", null, null).held()).isTrue());
	}

	@Test
	void tokenDecidesBetweenEqualFingerprints() {
		LockKey first = LockKey.of("orders", 0);
		LockKey second = LockKey.of("orders", 747);
		assertThat(fingerprint(first)).isEqualTo(fingerprint(second));
		hold(first);
		long token = hold(second);
		withEndpoint((endpoint) -> {
			assertThat(endpoint.revoke("orders", token, fingerprint(second), null).revoked()).isTrue();
			assertThat(endpoint.holder("orders", null, first.value()).held()).isTrue();
			assertThat(endpoint.holder("orders", null, second.value()).held()).isFalse();
		});
	}

	@Test
	void keyThatLooksLikeAFingerprintIsStillAccepted() {
		long token = hold(LockKey.of("orders", "sha256/01234567"));
		withEndpoint(
				(endpoint) -> assertThat(endpoint.revoke("orders", token, "sha256/01234567", null).revoked()).isTrue());
	}

	@Test
	void tokenAloneSelectsNoLock() {
		long token = hold(LockKey.of("orders", 7));
		withEndpoint((endpoint) -> assertThatExceptionOfType(InvalidEndpointRequestException.class)
			.isThrownBy(() -> endpoint.revoke("orders", token, null, null))
			.withMessageContaining("Add the 'key'"));
	}

	@Test
	void storeThatFailsAtLongListingsIsSearchedAsFarAsPossible() {
		this.maxListed = 2000;
		hold(LockKey.of("orders", 7));
		withEndpoint((endpoint) -> assertThat(endpoint.holder("orders", null, null).locks()).hasSize(1));
	}

	@Test
	void withoutAListingOnlyTheHolderResolvesAFingerprintAndNobodyCallsTheLockFree() {
		this.maxListed = 0;
		this.instance.run((stuck) -> withEndpoint((healthy) -> {
			LockLease lease = stuck.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 7));
			assertThat(healthy.holder("orders", null, null).held()).isNull();
			assertThat(healthy.holder("Shop.report", null, null).held()).isFalse();
			assertThatExceptionOfType(InvalidEndpointRequestException.class)
				.isThrownBy(() -> healthy.revoke("orders", lease.token(), fingerprint(lease.key()), null))
				.withMessageContaining("the instance that holds the lock");
			LocksEndpoint own = stuck.getBean(LocksEndpoint.class);
			assertThat(own.revoke("orders", lease.token(), own.holder("orders", null, null).key(), null).revoked())
				.isTrue();
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		}));
	}

	@ParameterizedTest
	@CsvSource({ "locks.other.warn-after=1s, PT5M, PT2H", "defaults.max-hold=1h, PT5M, PT2H",
			"defaults.warn-after=0, PT0S, PT0S", "locks[Shop.report].warn-after=6h, PT5M, PT6H" })
	void jobsAreOverdueLaterThanRequestsUnlessConfigured(String property, Duration request, Duration job) {
		this.instance.withPropertyValues("distributed-lock." + property).run((context) -> {
			Function<String, Duration> warnAfter = (name) -> context.getBean(LocksEndpoint.class)
				.locks(null, name, null, null, null)
				.definitions()
				.get(0)
				.options()
				.warnAfter();
			assertThat(warnAfter.apply("orders")).isEqualTo(request);
			assertThat(warnAfter.apply("Shop.report")).isEqualTo(job);
		});
	}

	@Test
	void gaugeCountsAnOverdueJobUntilItEnds() {
		this.instance.withPropertyValues("distributed-lock.defaults.warn-after=1ms")
			.withBean(SimpleMeterRegistry.class)
			.withConfiguration(AutoConfigurations.of(LockMetricsAutoConfiguration.class))
			.run((context) -> {
				MeterRegistry meters = context.getBean(MeterRegistry.class);
				context.getBean(LockMetrics.class).bindTo(meters);
				Gauge overdue = meters.get("distributed.lock.overdue").tag("lock.name", "Shop.report").gauge();
				context.getBean(Shop.class).report(() -> Awaitility.await().until(() -> overdue.value() == 1));
				assertThat(overdue.value()).isZero();
			});
	}

	private void withEndpoint(Consumer<LocksEndpoint> test) {
		this.instance.run((context) -> test.accept(context.getBean(LocksEndpoint.class)));
	}

	private long hold(LockKey key) {
		this.data.acquire(new AcquireCommand(key, key.value(), "shop-2", Duration.ofHours(1), false));
		this.nanos.addAndGet(1_000_000);
		return this.data.holder(key).toCompletableFuture().join().orElseThrow().token();
	}

	private static String fingerprint(LockKey key) {
		return LockKeyDisplay.FINGERPRINT.text(key);
	}

	static class Shop {

		@DistributedLock(name = "orders", key = "#id")
		public void pay(String id, Runnable work) {
			work.run();
		}

		@DistributedLock(name = "invoices", key = "#{#customer}/#{#number}")
		public void bill(String customer, long number, Runnable work) {
			work.run();
		}

		@DistributedLock(name = "stock")
		public void count() {
		}

		@DistributedLock(key = "#id")
		public void unnamed(String id, Runnable work) {
			work.run();
		}

		@DistributedLock
		public void whole(Runnable work) {
			work.run();
		}

		@DistributedLock
		public void whole(int overload, Runnable work) {
			work.run();
		}

		@ScheduledLock(holdAtLeast = "1m")
		public void report(Runnable work) {
			work.run();
		}

	}

}
