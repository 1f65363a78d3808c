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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.Pauses;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A lock that one instance holds while the store has faults.
 */
public final class KeptLock {

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	/** Longer than any test, because only its end renews the lock. */
	private static final Duration LEASE = Duration.ofMinutes(30);

	/** How long callers of a store without a majority are willing to wait. */
	private static final Duration BUDGET = Duration.ofSeconds(3);

	/** For a busy machine. */
	private static final Duration SLACK = Duration.ofSeconds(15);

	private static final Pauses PAUSES = new Pauses();

	private static final LockKey KEY = LockKey.of("kept-by-hand");

	private final LockStore holder;

	private final long token;

	/**
	 * Acquires the lock. The first response may be slow, because the store may have to
	 * create its log first.
	 * @param holder the store of the instance that holds the lock
	 */
	public KeptLock(LockStore holder) {
		this.holder = holder;
		this.token = ((Acquired) answer("the first grant", () -> holder.acquire(command("holder")))).token();
	}

	/**
	 * Asserts that a store without a majority grants nothing, and that every attempt ends
	 * in time.
	 * @param store the store of any instance
	 */
	public static void assertNothingIsGranted(LockStore store) {
		Duration most = BUDGET.plus(store.traits().commandTimeout()).plus(SLACK);
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(store).instance("minority").build()) {
			for (int i = 0; i < 3; i++) {
				LockRequest request = LockRequest.of("minority", i).waitTime(BUDGET).leaseTime(SLACK);
				long start = System.nanoTime();
				assertThatThrownBy(() -> registry.acquire(request)).isInstanceOf(DistributedLockException.class);
				Duration time = PAUSES.timeWithout(start, System.nanoTime());
				System.out.println(store.name() + ", a minority is left: an attempt with a budget of "
						+ BUDGET.toMillis() + " ms failed after " + time.toMillis() + " ms");
				assertThat(time).isLessThan(most);
			}
		}
	}

	/**
	 * Asserts that the lock is still held, then releases it, and checks that nothing is
	 * left in the store.
	 * @param other the store of another instance
	 */
	public void assertHeld(LockStore other) {
		assertThat(answer("a renewal", () -> this.holder.renew(KEY, "holder", this.token, LEASE))).isTrue();
		assertThat(answer("a denial", () -> other.acquire(command("other")))).isInstanceOf(Denied.class);
		release(this.holder, KEY, "holder", LockStore.ANY_GRANT);
		assertThat(((Acquired) answer("the next grant", () -> other.acquire(command("other")))).token())
			.isGreaterThan(this.token);
		release(other, KEY, "other", LockStore.ANY_GRANT);
		Awaitility.await("nothing is left")
			.atMost(PATIENCE)
			.until(() -> Integer.valueOf(0).equals(answer("a probe", other::probe).get("locks")));
	}

	/** The lock may already have been released only if a response was lost. */
	static void release(LockStore store, LockKey key, String owner, long token) {
		AtomicInteger attempts = new AtomicInteger();
		boolean released = answer("a release", () -> {
			attempts.incrementAndGet();
			return store.release(key, owner, token);
		});
		assertThat(released || attempts.get() > 1).as("released by %s", owner).isTrue();
	}

	private static AcquireCommand command(String owner) {
		return new AcquireCommand(KEY, owner, "instance", LEASE, false);
	}

	/** Returns the first response. A recovering store is unavailable for a while. */
	private static <T> T answer(String what, Supplier<CompletionStage<T>> command) {
		return Awaitility.await(what)
			.atMost(PATIENCE)
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.until(() -> get(command.get()), (answer) -> true);
	}

	private static <T> T get(CompletionStage<T> stage) throws InterruptedException, TimeoutException {
		try {
			return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof LockStoreException cause) {
				throw cause;
			}
			throw new AssertionError(ex);
		}
	}

}
