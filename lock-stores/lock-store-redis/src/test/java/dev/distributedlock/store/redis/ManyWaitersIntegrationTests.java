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
package dev.distributedlock.store.redis;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a long queue of callers for a lock that another instance holds.
 */
@Tag("merge")
@Isolated("measures the heap")
class ManyWaitersIntegrationTests {

	private static final int CALLERS = 1_000;

	private static final LockRequest REQUEST = LockRequest.of("line")
		.withOptions(LockOptions.builder().waitTime(Duration.ofMinutes(5)).maxWaiting(0).build());

	private final RedisServer server = RedisServer.start();

	private final RedissonClient client = Clients.connect(this.server);

	private final RedissonLockStore store = new RedissonLockStore(this.client, "lock");

	private final DefaultLockRegistry here = DefaultLockRegistry.builder(this.store).build();

	private final DefaultLockRegistry there = DefaultLockRegistry.builder(this.store).build();

	@AfterEach
	void close() {
		this.here.close();
		this.there.close();
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.server.close();
	}

	@Test
	void thousandCallersTakeLittleMemoryAndAreServedInOrder() throws Exception {
		Queue<Integer> served = new ConcurrentLinkedQueue<>();
		List<Thread> callers = new ArrayList<>();
		try (LockLease held = this.there.acquire(REQUEST)) {
			long before = usedHeap();
			for (int number = 0; number < CALLERS; number++) {
				callers.add(join(number, served));
			}
			long each = (usedHeap() - before) / CALLERS;
			System.out.println("Bytes of heap for each waiting caller, with its thread: " + each);
			assertThat(each).isLessThan(10_000);
		}
		for (Thread caller : callers) {
			caller.join(TimeUnit.MINUTES.toMillis(1));
		}
		assertThat(served).containsExactlyElementsOf(IntStream.range(0, CALLERS).boxed().toList());
	}

	private Thread join(int number, Queue<Integer> served) {
		Thread caller = new Thread(() -> {
			try (LockLease lease = this.here.acquire(REQUEST)) {
				served.add(number);
			}
		});
		caller.start();
		Awaitility.await("in line")
			.pollInSameThread()
			.pollInterval(Duration.ofMillis(1))
			.until(() -> this.here.waiting().size() > number);
		return caller;
	}

	private static long usedHeap() {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		// The serial collector removes all garbage only every fourth time.
		return LongStream.range(0, 4).map((time) -> {
			memory.gc();
			return memory.getHeapMemoryUsage().getUsed();
		}).min().orElseThrow();
	}

}
