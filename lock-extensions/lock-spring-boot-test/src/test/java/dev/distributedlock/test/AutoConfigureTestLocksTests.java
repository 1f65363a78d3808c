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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.entry;

/**
 * Tests how the locked methods of a whole application with test locks behave under
 * faults.
 */
@SpringBootTest(classes = ShopApplication.class, properties = "distributed-lock.store=redis")
@AutoConfigureTestLocks
class AutoConfigureTestLocksTests {

	@Autowired
	private Shop shop;

	@Autowired
	private TestLocks locks;

	@Test
	void applicationStoreIsNotUsed(@Autowired ApplicationContext context) {
		LockStore store = context.getBean(LockStore.class);
		assertThat(context.getBeansOfType(LockStore.class)).containsOnly(entry("dev.distributedlock.store", store),
				entry("productionStore", store), entry("secondStore", store));
		assertThat(context.containsBean("dev.distributedlock.redisClient")).isFalse();
	}

	@Test
	void methodIsLockedWhileItRuns() {
		this.shop.payDuring("42", () -> assertThat(this.locks).isHeld("orders", "42"));
		assertThat(this.locks).acquired("orders", "42").once().released();
		assertThat(this.locks).holdsNothing().isFree("orders", "42");
	}

	@Test
	void methodDoesNotRunWhileTheLockIsHeldElsewhere() {
		this.locks.skipWaits();
		try (RemoteHolder other = this.locks.holdElsewhere("orders", "42")) {
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> this.shop.pay("42"));
			assertThat(this.shop.tryPay(other.key().value().substring("orders:".length()))).isEmpty();
		}
		assertThat(this.shop.tryPay("42")).contains("42");
	}

	@Test
	void methodIsNotifiedThatItsLockWasLost() {
		assertThatExceptionOfType(LockLostException.class)
			.isThrownBy(() -> this.shop.payDuring("42", () -> this.locks.expire("orders", "42")));
		assertThatExceptionOfType(LockLostException.class)
			.isThrownBy(() -> this.shop.payDuring("42", () -> this.locks.stall(Duration.ofSeconds(11))))
			.withMessageContaining("10s");
		assertThat(this.locks).acquired("orders", "42").times(2).lost();
	}

	@Test
	void storeFailureIsNotMistakenForABusyLock() {
		this.locks.failNext(StoreOperation.ACQUIRE);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.shop.pay("42"));
		this.locks.skipWaits();
		this.locks.partition();
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.shop.pay("42"));
	}

	@Test
	void longCallIsRenewedWhileTimePasses() {
		this.shop.payDuring("42", () -> this.locks.advance(Duration.ofHours(1)));
		assertThat(this.locks).acquired("orders", "42").once().released();
	}

	@Test
	void waitingCallGetsTheLockWhenItsHolderIsDone() {
		RemoteHolder other = this.locks.holdElsewhere("orders", "42");
		CompletableFuture<Integer> call = CompletableFuture.supplyAsync(() -> this.shop.pay("42"));
		Awaitility.await("the call to wait").untilAsserted(() -> assertThat(this.locks).isWaitedFor("orders", "42"));
		other.release();
		assertThat(call.join()).isPositive();
	}

	@RepeatedTest(2)
	void testsAreIsolatedFromEachOther() {
		assertThat(this.locks.uses()).isEmpty();
		assertThat(this.locks.rejections()).isEmpty();
		this.shop.pay("42");
		this.locks.holdElsewhere("orders", "42");
		this.locks.partition();
		this.locks.failNext(StoreOperation.RELEASE);
	}

}
