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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.interceptor.call.TransactionLocking;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what the advice asks of the database for {@code inTransaction = true}. The JDBC
 * store tests the databases themselves.
 */
class TransactionScopedCallTests {

	private final List<Object> asked = new CopyOnWriteArrayList<>();

	private volatile boolean free = true;

	private final ApplicationContextRunner runner = LockedBeans.engine()
		.withBean(Orders.class)
		.withBean(TransactionLocking.class, () -> (keys, wait) -> {
			this.asked.addAll(keys);
			this.asked.add(wait.toMinutes());
			return this.free;
		});

	@Test
	void methodRunsAfterTheDatabaseHasGrantedItsKeyWithinTheWaitTime() {
		this.runner.run((context) -> assertThat(context.getBean(Orders.class).pay(7, () -> List.copyOf(this.asked)))
			.contains(List.of(LockKey.of("orders", 7), 1L)));
	}

	@Test
	void callWithTooManyKeysNeverReachesTheDatabase() {
		List<Long> many = LongStream.range(0, 101).boxed().toList();
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> orders.payAll(many))
				.withMessageContaining("distributed-lock.locks.batches.max-keys");
			assertThat(this.asked).isEmpty();
			assertThat(orders.payAll(many.stream().map((id) -> id % 100).toList())).isEqualTo(101);
		});
		this.runner.withPropertyValues("distributed-lock.locks.batches.max-keys=101")
			.run((context) -> assertThat(context.getBean(Orders.class).payAll(many)).isEqualTo(101));
	}

	@Test
	void methodDoesNotRunIfTheDatabaseDeniesTheLock() {
		this.free = false;
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			assertThat(orders.pay(7, () -> "paid")).isEmpty();
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> orders.cancel("alice"))
				.withMessageContaining("'orders'")
				.withMessageNotContaining("alice");
		});
	}

	@Test
	void onlyMaxWaitingCallersWaitBeforeTheyReachTheDatabase() {
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			// The second round shows that a caller which has waited no longer counts.
			for (int round = 0; round < 2; round++) {
				this.asked.clear();
				FutureTask<Object> second = new FutureTask<>(() -> orders.pay(7, () -> "second"));
				orders.pay(7, () -> {
					Thread thread = new Thread(second);
					thread.start();
					Awaitility.await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
					assertThat(CompletableFuture.supplyAsync(() -> orders.pay(7, () -> "third")).join()).isEmpty();
					assertThat(this.asked).hasSize(2);
					return "first";
				});
				assertThat(second).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(Optional.of("second"));
			}
		});
	}

	@Test
	void interruptedCallerDoesNotRunAndKeepsItsFlag() {
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(LockInterruptedException.class).isThrownBy(() -> orders.cancel("alice"));
			assertThat(Thread.interrupted()).isTrue();
		});
	}

	static class Orders {

		@DistributedLock(name = "batches", key = "#ids", inTransaction = true)
		public int payAll(List<Long> ids) {
			return ids.size();
		}

		@DistributedLock(name = "orders", key = "#id", inTransaction = true, waitTime = "119s", maxWaiting = 1,
				whenBusy = WhenBusy.SKIP)
		Optional<Object> pay(long id, Supplier<Object> work) {
			return Optional.of(work.get());
		}

		@DistributedLock(name = "orders", key = "#customer", inTransaction = true)
		void cancel(String customer) {
		}

	}

}
