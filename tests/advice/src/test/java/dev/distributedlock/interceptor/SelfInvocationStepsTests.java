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

import java.util.function.LongFunction;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Follows the upgrade steps in {@code CHANGELOG.md} for a method without a lock that
 * calls a locked method of its own bean. After each of them, that method runs under its
 * lock.
 */
class SelfInvocationStepsTests {

	private static final LockKey ORDER = LockKey.of("orders", 7);

	@Test
	void lockedMethodIsMovedToAnotherBean() {
		LockedBeans.engine()
			.withBean(Orders.class)
			.withBean(Checkout.class)
			.run((context) -> assertThat(context.getBean(Checkout.class).complete(7)).isEqualTo(ORDER));
	}

	@Test
	void callerIsLocked() {
		LockedBeans.engine()
			.withBean(LockedCaller.class)
			.run((context) -> assertThat(context.getBean(LockedCaller.class).complete(7)).isEqualTo(ORDER));
	}

	@Test
	void callerUsesLockOperations() {
		LockedBeans.engine().withBean(CallerInCode.class).run((context) -> {
			LockOperations locks = context.getBean(LockOperations.class);
			assertThat(context.getBean(CallerInCode.class).complete(locks, 7)).isEqualTo(ORDER);
		});
	}

	@Test
	void callerRequiresTheLockOfAnotherBean() {
		LockedBeans.engine().withBean(GuardedCaller.class).withBean(Guard.class).run((context) -> {
			GuardedCaller orders = context.getBean(GuardedCaller.class);
			assertThat(context.getBean(Guard.class).locked(7, orders::complete)).isEqualTo(ORDER);
			assertThatIllegalStateException().isThrownBy(() -> orders.complete(7));
		});
	}

	static class Orders {

		/** Returns the key of the lock under which it runs. */
		@DistributedLock(name = "orders", key = "#id")
		public LockKey pay(long id) {
			return LockContext.leases().get(0).key();
		}

	}

	static class Checkout {

		private final Orders orders;

		Checkout(Orders orders) {
			this.orders = orders;
		}

		public LockKey complete(long id) {
			return this.orders.pay(id);
		}

	}

	static class LockedCaller extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public LockKey complete(long id) {
			return pay(id);
		}

	}

	static class CallerInCode extends Orders {

		public LockKey complete(LockOperations locks, long id) {
			return locks.execute(LockRequest.of("orders", id), (lease) -> pay(id));
		}

	}

	static class GuardedCaller extends Orders {

		public LockKey complete(long id) {
			LockContext.current().ensureValid();
			return pay(id);
		}

	}

	static class Guard {

		@DistributedLock(name = "orders", key = "#id")
		public LockKey locked(long id, LongFunction<LockKey> work) {
			return work.apply(id);
		}

	}

}
