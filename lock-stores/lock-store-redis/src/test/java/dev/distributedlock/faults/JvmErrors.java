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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;

/**
 * A JVM whose stack overflows while it uses locks, and what is found afterwards.
 */
public final class JvmErrors {

	private static final long PATIENCE = TimeUnit.SECONDS.toNanos(20);

	private JvmErrors() {
	}

	/** Runs the scenario with the given name. */
	public static void main(String[] arguments) throws Exception {
		switch (arguments[0]) {
			case "cold" -> recursionThroughOneLock(/* rounds= */ 1, /* warm= */ false);
			case "nested" -> recursionThroughOneLock(/* rounds= */ 6, /* warm= */ true);
			default -> throw new IllegalArgumentException(arguments[0]);
		}
		System.out.println("through");
		System.out.flush();
		Runtime.getRuntime().halt(0);
	}

	/** An infinite recursion through one lock, as a cycle of entities would cause. */
	private static void recursionThroughOneLock(int rounds, boolean warm) throws Exception {
		for (int i = 0; i < rounds; i++) {
			InMemoryLockStore store = new InMemoryLockStore();
			DefaultLockRegistry registry = registry(store);
			LockOperations locks = new LockTemplate(registry);
			LockRequest request = LockRequest.of("orders", 42);
			if (warm) {
				locks.execute(request, (lease) -> locks.execute(request, (nested) -> nested));
				registry.acquire(request).close();
			}
			boolean byHand = i % 2 == 1;
			ExecutorService pool = Executors.newFixedThreadPool(1, (task) -> new Thread(null, task, "http", 300_000));
			String end = outcome(pool.submit(() -> {
				if (byHand) {
					pay(registry, request);
				}
				else {
					pay(locks, request);
				}
			}));
			say(end, end.equals("StackOverflowError"));
			DefaultLockRegistry other = registry(store);
			say("the lock is free", within(() -> isFree(other, request)));
			say("nothing is held", within(() -> registry.held().isEmpty()));
			pool.shutdownNow();
		}
	}

	@SuppressWarnings("InfiniteRecursion")
	private static void pay(LockOperations locks, LockRequest request) {
		locks.execute(request, (lease) -> {
			pay(locks, request);
			return null;
		});
	}

	@SuppressWarnings("InfiniteRecursion")
	private static void pay(LockRegistry registry, LockRequest request) {
		try (LockLease lease = registry.acquire(request)) {
			pay(registry, request);
		}
	}

	private static DefaultLockRegistry registry(InMemoryLockStore store) {
		return DefaultLockRegistry.builder(store)
			.commandTimeout(Duration.ofMillis(500))
			.shutdownTimeout(Duration.ZERO)
			.build();
	}

	private static boolean isFree(LockRegistry registry, LockRequest request) {
		try {
			registry.acquire(request.waitTime(Duration.ofMillis(100))).close();
			return true;
		}
		catch (DistributedLockException ex) {
			return false;
		}
	}

	private static String outcome(Future<?> future) throws Exception {
		try {
			future.get(60, TimeUnit.SECONDS);
			return "returned";
		}
		catch (ExecutionException ex) {
			return ex.getCause().getClass().getSimpleName();
		}
	}

	private static boolean within(Callable<Boolean> condition) throws Exception {
		long end = System.nanoTime() + PATIENCE;
		while (System.nanoTime() < end) {
			if (condition.call()) {
				return true;
			}
			TimeUnit.MILLISECONDS.sleep(50);
		}
		return false;
	}

	private static void say(String what, boolean right) {
		System.out.println((right ? "right: " : "wrong: ") + what);
	}

}
