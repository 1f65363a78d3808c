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
package dev.distributedlock.comparison;

import java.util.List;
import java.util.function.LongSupplier;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import jakarta.annotation.PostConstruct;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Lazy;

import static org.assertj.core.api.Assertions.assertThat;

/** Calls within one bean that run under the lock of the called method. */
class SelfCallTests extends Comparison {

	@Test
	void callThroughAnInjectedProxyIsLocked() {
		assertThat(startWith(WithProxy.class).payAll(List.of(1L))).containsExactly(1L);
	}

	@Test
	void methodReferenceThroughAnObjectProviderIsLocked() {
		assertThat(startWith(WithProvider.class).payAll(List.of(1L))).containsExactly(1L);
	}

	@Test
	void callThroughAnObjectProviderIsLocked() {
		assertThat(startWith(WithProvider.class).payFirst()).isOne();
	}

	@Test
	void overloadMayDelegate() {
		assertThat(startWith(Overloads.class).cancel(1)).isEqualTo("no reason");
	}

	@Test
	void overloadMayTakeTheKeyFromAnObject() {
		assertThat(startWith(Overloads.class).cancel(new Receipt(1))).isEqualTo("no reason");
	}

	@Test
	void methodMayCallAnotherWithTheSameLock() {
		assertThat(startWith(Overloads.class).cancelAndRefund(1)).isEqualTo("no reason, refunded");
	}

	@Test
	void writerMayCallAReader() {
		assertThat(startWith(Prices.class).update()).isEqualTo(2);
	}

	@Test
	void lockedMethodMayCallAnotherThroughAPrivateOne() {
		assertThat(startWith(Batches.class).checkOut(1)).isOne();
	}

	@Test
	void methodThatLocksAllKeysMayCallTheOneThatLocksEach() {
		assertThat(startWith(Batches.class).payAll(List.of(1L, 2L))).containsExactly(1L, 2L);
	}

	@Test
	void initializationMayWarmUpALockedMethod() {
		assertThat(startWith(WarmUp.class).pay(1)).isOne();
	}

	@Test
	void workThatAnotherBeanLocksMayCallALockedMethod() {
		expectWarning(Difference.DOUBTFUL_SELF_INVOCATION);
		ApplicationContext beans = start(Setup.MINIMAL, Delegating.class, Guard.class);
		assertThat(beans.getBean(Delegating.class).payLater(beans.getBean(Guard.class), 1)).isOne();
	}

	@Test
	void methodWhoseCallersHoldTheLockMustSaySo() {
		assertOnlyLibraryFails(Difference.SELF_INVOCATION, () -> {
			ApplicationContext beans = start(Setup.MINIMAL, Trusting.class, Guard.class);
			assertThat(beans.getBean(Guard.class).locked(1, () -> beans.getBean(Trusting.class).step(1))).isOne();
		});
	}

	static class Orders {

		@DistributedLock(name = "orders", key = "#id")
		long pay(long id) {
			HeldLocks.assertAny();
			return id;
		}

	}

	static class Batches extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		long checkOut(long id) {
			return step(id);
		}

		private long step(long id) {
			return pay(id);
		}

		@DistributedLock(name = "orders", key = "#ids")
		List<Long> payAll(List<Long> ids) {
			return ids.stream().map(this::pay).toList();
		}

	}

	static class WarmUp {

		@PostConstruct
		void warmUp() {
			pay(0);
		}

		@DistributedLock(name = "orders", key = "#id")
		long pay(long id) {
			return id;
		}

	}

	static class Guard {

		@DistributedLock(name = "orders", key = "#id")
		long locked(long id, LongSupplier work) {
			return work.getAsLong();
		}

	}

	static class Delegating extends Orders {

		long payLater(Guard guard, long id) {
			return guard.locked(id, () -> pay(id));
		}

	}

	static class Trusting extends Orders {

		long step(long id) {
			return pay(id);
		}

	}

	record Receipt(long id) {
	}

	static class WithProxy {

		@Lazy
		@Autowired
		private WithProxy self;

		List<Long> payAll(List<Long> ids) {
			return ids.stream().map((id) -> this.self.pay(id)).toList();
		}

		@DistributedLock(name = "orders")
		long pay(long id) {
			HeldLocks.assertAny();
			return id;
		}

	}

	static class WithProvider {

		@Autowired
		private ObjectProvider<WithProvider> self;

		List<Long> payAll(List<Long> ids) {
			return ids.stream().map(this.self.getObject()::pay).toList();
		}

		long payFirst() {
			return this.self.getObject().pay(1);
		}

		@DistributedLock(name = "orders")
		long pay(long id) {
			HeldLocks.assertAny();
			return id;
		}

	}

	static class Overloads {

		@DistributedLock(name = "orders", key = "#id")
		String cancel(long id) {
			return cancel(id, "no reason");
		}

		@DistributedLock(name = "orders", key = "#id")
		String cancel(long id, String reason) {
			HeldLocks.assertAny();
			return reason;
		}

		@DistributedLock(name = "orders", key = "#receipt.id")
		String cancel(Receipt receipt) {
			return cancel(receipt.id());
		}

		@DistributedLock(name = "orders", key = "#id")
		String cancelAndRefund(long id) {
			return cancel(id) + ", refunded";
		}

	}

	static class Prices {

		@DistributedLock(name = "prices")
		int update() {
			return read() + 1;
		}

		@DistributedLock(name = "prices", mode = LockMode.SHARED)
		int read() {
			HeldLocks.assertAny();
			return 1;
		}

	}

}
