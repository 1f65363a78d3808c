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
package dev.distributedlock.interceptor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.testsupport.RecordingLockRegistry.State;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that known complaints about other lock annotations do not apply to this one.
 */
class KnownComplaintsTests {

	private final ApplicationContextRunner runner = LockedBeans.context();

	@Test
	void methodNeverRunsUnlockedAfterATimeout() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			locks.state(State.BUSY);
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> orders.pay("1"));
			assertThat(orders.runs()).isZero();
			assertThat(locks.releases()).isEmpty();
		});
	}

	@Test
	void changedArgumentDoesNotChangeWhatIsReleased() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			orders.clear(new ArrayList<>(List.of("a", "b")));
			assertThat(locks.releases()).containsExactly(LockKey.of("orders", "b"), LockKey.of("orders", "a"));
			orders.rename(new Order("1"));
			assertThat(locks.releases()).endsWith(LockKey.of("orders", "1"));
		});
	}

	@Test
	void nullIsNotAValidKey() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders,
				locks) -> assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> orders.pay(null)));
	}

	@Test
	void partsOfKeysAreNotConfused() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			orders.pay("a:b");
			orders.payColon("b");
			assertThat(locks.keys()).doesNotHaveDuplicates();
		});
	}

	@Test
	void skippedPrimitiveIsZeroInsteadOfANullPointerException() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			locks.state(State.BUSY);
			assertThat(orders.count()).isZero();
		});
	}

	@Test
	void skippedReactiveMethodIsEmptyAndNotNull() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			locks.state(State.BUSY);
			assertThat(orders.reactive().blockOptional()).isEmpty();
			assertThat(orders.future()).succeedsWithin(10, TimeUnit.SECONDS).isNull();
		});
	}

	@Test
	void lockOnAScheduledMethodHolds() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			new ScheduledMethodRunnable(orders, ReflectionUtils.findMethod(Orders.class, "scheduled")).run();
			assertThat(locks.events()).containsExactly("LOCK", "UNLOCK");
		});
	}

	@Test
	void nestedLocksDoNotOverwriteEachOther() {
		LockedBeans.engine().withBean(Orders.class).run((context) -> {
			LockRegistry registry = context.getBean(LockRegistry.class);
			try (var outer = registry.acquire(LockRequest.of("outer"))) {
				assertThat(context.getBean(Orders.class).keyWithin("1")).isEqualTo("orders:1");
				assertThat(LockContext.current()).isSameAs(outer);
				assertThat(outer.isValid()).isTrue();
			}
			assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
		});
	}

	@Test
	void futureIsNotUnlockedBeforeItIsComplete() {
		LockedBeans.with(this.runner, Orders.class, Orders.class, (orders, locks) -> {
			CompletableFuture<String> work = new CompletableFuture<>();
			CompletableFuture<String> result = orders.work(work);
			assertThat(locks.events()).containsExactly("LOCK");
			work.complete("done");
			assertThat(result).succeedsWithin(10, TimeUnit.SECONDS);
			assertThat(locks.events()).containsExactly("LOCK", "UNLOCK");
		});
	}

	/** lock4j I3TAX2: the advice was applied twice beside other proxies. */
	@Test
	void secondProxyCreatorDoesNotLockTwice() {
		List<LockLease> acquired = new CopyOnWriteArrayList<>();
		LockedBeans.engine()
			// As applications with Apache Shiro define it.
			.withBean("second", DefaultAdvisorAutoProxyCreator.class, DefaultAdvisorAutoProxyCreator::new,
					(definition) -> definition.getPropertyValues().add("proxyTargetClass", true))
			.withBean("listener", LockListener.class, () -> new LockListener() {

				@Override
				public void acquired(LockLease lease, Duration waited) {
					acquired.add(lease);
				}

			})
			.withBean(Orders.class)
			.run((context) -> {
				Orders orders = context.getBean(Orders.class);
				assertThat(((Advised) orders).getTargetSource().getTarget()).as("proxied twice")
					.isInstanceOf(Advised.class);
				assertThat(orders.keyWithin("1")).isEqualTo("orders:1");
				assertThat(acquired).as("re-entry is not another lock").hasSize(1);
				assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
			});
	}

	@Test
	void parameterNameMayComeFromTheInterface() {
		LockedBeans.with(this.runner, Renamed.class, Contract.class, (bean, locks) -> {
			bean.run("1");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("1"));
		});
	}

	interface Contract {

		@DistributedLock(key = "#declared")
		void run(String declared);

	}

	static class Renamed implements Contract {

		@Override
		public void run(String implemented) {
		}

	}

	static class Order {

		private String id;

		Order(String id) {
			this.id = id;
		}

		public String getId() {
			return this.id;
		}

	}

	static class Orders {

		private int runs;

		public int runs() {
			return this.runs;
		}

		@DistributedLock(name = "orders", key = "#id")
		public void pay(@Nullable String id) {
			this.runs++;
		}

		@DistributedLock(name = "orders:a", key = "#id")
		public void payColon(String id) {
			this.runs++;
		}

		@DistributedLock(name = "orders", key = "#ids")
		public void clear(List<String> ids) {
			ids.clear();
		}

		@DistributedLock(name = "orders", key = "#order.id")
		public void rename(Order order) {
			order.id = "other";
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public long count() {
			return 7;
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		public Mono<String> reactive() {
			return Mono.just("x");
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		public CompletableFuture<String> future() {
			return CompletableFuture.completedFuture("x");
		}

		@Scheduled(fixedDelay = 1_000)
		@ScheduledLock
		public void scheduled() {
		}

		@DistributedLock(name = "orders", key = "#id")
		public String keyWithin(String id) {
			return LockContext.current().key().value();
		}

		@DistributedLock(name = "orders")
		public CompletableFuture<String> work(CompletableFuture<String> work) {
			return work;
		}

	}

}
