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

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Many threads and requests. A call that does not get its lock fails the test. */
class ConcurrencyTests extends Comparison {

	/** Almost all of Tomcat's 200 threads, and more than busy locks may occupy. */
	private static final int MOST_REQUEST_THREADS = 190;

	private Stock stock;

	private Requests requests;

	@BeforeEach
	void findBeans() {
		this.stock = shared(Stock.class);
		this.requests = shared(Requests.class);
	}

	@Test
	void hundredThreadsOnOneKeyAreServed() {
		Contention contention = new Contention(100);
		Callers.together(100, (caller) -> this.stock.sellPatiently(1, contention.arrive()));
	}

	@Test
	void hundredThreadsWithTheDefaultWaitTimeAreServed() {
		Contention contention = new Contention(100);
		Callers.together(100, (caller) -> this.stock.sell(1, contention.arrive()));
	}

	@Test
	void hundredRequestsOnOneKeyAreServed() {
		requestOneKey(100, new Contention(100));
	}

	@Test
	void threeHundredRequestsOnOneKeyExceedTheLimit() {
		assertOnlyLibraryFails(Difference.REQUEST_THREAD_LIMIT,
				() -> requestOneKey(300, new Contention(MOST_REQUEST_THREADS)));
	}

	@Test
	void threeHundredRequestsOnTheirOwnKeysAreServed() {
		CountDownLatch holders = new CountDownLatch(MOST_REQUEST_THREADS);
		Callers.together(300, (caller) -> this.requests.run(() -> this.stock.sell(caller, () -> {
			holders.countDown();
			Waits.untilOpen(holders);
		})));
	}

	@Test
	void holderReentersItsLock() {
		AtomicInteger sold = new AtomicInteger();
		this.stock.sell(1, () -> this.stock.sell(1, sold::incrementAndGet));
		assertThat(sold).hasValue(1);
	}

	@Test
	void parallelStreamIsServed() {
		int[] sold = new int[3];
		IntStream.range(0, 300).parallel().forEach((item) -> this.stock.sell(item % 3, () -> sold[item % 3]++));
		assertThat(sold).containsOnly(100);
	}

	@Test
	void consecutiveCallsNeverFindTheLockBusy() {
		for (int call = 0; call < 500; call++) {
			this.stock.sellWithoutWaiting(1);
		}
	}

	private void requestOneKey(int count, Contention contention) {
		Callers.together(count, (caller) -> this.requests.run(() -> this.stock.sellPatiently(1, contention.arrive())));
	}

}
