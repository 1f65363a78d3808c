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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lock store under test, and the helper methods that the contracts use.
 */
public interface StoreSubject {

	/** A lease that is longer than any test. */
	Duration LONG = Duration.ofSeconds(60);

	/**
	 * Returns the lock store under test, which must be the same instance throughout a
	 * test.
	 * @return the lock store
	 */
	LockStore store();

	/**
	 * Returns the lock store of another application instance that uses the same server.
	 * @return the lock store, the same instance throughout a test
	 */
	LockStore otherInstance();

	/**
	 * Returns a view of the server that bypasses the lock store under test.
	 * @return the view
	 */
	StoreView storeView();

	/**
	 * Returns a lease that is short enough for a test to wait for, and long enough for a
	 * command on a loaded machine.
	 * @return the lease
	 */
	default Duration shortLease() {
		return Duration.ofMillis(400);
	}

	/**
	 * Checks that enough time has passed for a short lease to have expired. This can
	 * happen between two commands on a loaded machine, and is then not a fault of the
	 * lock store.
	 * @param askedAt the {@link System#nanoTime()} before the lease was requested
	 */
	default void shortLeaseMayHaveEnded(long askedAt) {
		assertThat(Duration.ofNanos(System.nanoTime() - askedAt)).as("since a short lease was asked for")
			.isGreaterThanOrEqualTo(shortLease().minusMillis(50));
	}

	/**
	 * Checks that the server keeps a lock for more than the given time.
	 * @param key the lock
	 * @param least the exclusive lower bound
	 */
	default void isKeptForMoreThan(LockKey key, Duration least) {
		assertThat(storeView().holds(key)).as(key.value()).isTrue();
		assertThat(storeView().remaining(key).orElseThrow()).as(key.value()).isGreaterThan(least);
	}

	/**
	 * Checks that the server keeps a lock for at most the given time.
	 * @param key the lock
	 * @param max the upper bound
	 */
	default void isKeptForAtMost(LockKey key, Duration max) {
		assertThat(storeView().holds(key)).as(key.value()).isTrue();
		assertThat(storeView().remaining(key).orElseThrow()).as(key.value()).isLessThanOrEqualTo(max);
	}

	/**
	 * Returns how long to wait for responses and expected events on a loaded machine.
	 * @return the timeout
	 */
	default Duration awaitTimeout() {
		return Duration.ofSeconds(60);
	}

	/**
	 * Waits up to {@link #awaitTimeout()} for something that must happen soon. Polls
	 * frequently, because a contract waits about a hundred times.
	 * @param condition what to wait for
	 * @return the wait, to be given the condition
	 */
	default ConditionFactory eventually(String condition) {
		return Awaitility.await(condition).atMost(awaitTimeout()).pollInterval(Duration.ofMillis(10));
	}

	/**
	 * Returns a key that no other test uses.
	 * @return the key
	 */
	default LockKey newKey() {
		return LockKey.of("tck", UUID.randomUUID());
	}

	/**
	 * Returns an owner that no other test uses.
	 * @return the owner
	 */
	default String newOwner() {
		return UUID.randomUUID().toString();
	}

	/**
	 * Subscribes and waits until the subscription is active.
	 * @param store the lock store to subscribe to
	 * @param recorder the listener
	 * @return the subscription
	 */
	default Subscription subscribe(LockStore store, WaitQueueContract.Recorder recorder) {
		int before = recorder.resumed.get();
		Subscription subscription = store.subscribe(recorder);
		eventually("the subscription").until(() -> recorder.resumed.get() > before);
		return subscription;
	}

	/**
	 * Attempts to acquire a lock.
	 * @param key the lock
	 * @param owner the owner
	 * @param lease the lease
	 * @return the result
	 */
	default AcquireResult attempt(LockKey key, String owner, Duration lease) {
		return await(store().acquire(new AcquireCommand(key, owner, "instance-1", lease, false)));
	}

	/**
	 * Acquires a lock; fails the test if that is not possible.
	 * @param key the lock
	 * @param owner the owner
	 * @param lease the lease
	 * @return the token
	 */
	default long acquire(LockKey key, String owner, Duration lease) {
		AcquireResult result = attempt(key, owner, lease);
		if (result instanceof AcquireResult.Acquired acquired) {
			return acquired.token();
		}
		throw new AssertionError("Not acquired: " + result);
	}

	/**
	 * Waits for a stage that the lock store has returned.
	 * @param stage the stage
	 * @param <T> the type of its value
	 * @return the value
	 */
	default <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(awaitTimeout().toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof RuntimeException cause) {
				throw cause;
			}
			throw new AssertionError(ex);
		}
		catch (TimeoutException ex) {
			throw new AssertionError("The stage does not complete", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new AssertionError(ex);
		}
	}

}
