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
package dev.distributedlock.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener;

/**
 * The clock and the connection of one instance in virtual time. The instance can be
 * paused, and its network can fail.
 */
final class FaultyInstance extends DelegatingLockStore implements Timeline {

	private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

	private final VirtualScheduler time;

	final AtomicInteger commands = new AtomicInteger();

	volatile Duration responseTime = Duration.ofMillis(1);

	volatile boolean disconnected;

	volatile boolean losesNextRequest;

	volatile boolean losesNextResponse;

	volatile boolean losesMessages;

	/** How long it is paused after sending its next command. */
	volatile Duration nextPause = Duration.ZERO;

	/** A call with several locks does not await its renewals on the timeline. */
	volatile Thread waitsInRealTime;

	private volatile long pausedUntil;

	FaultyInstance(LockStore store, VirtualScheduler time) {
		super(store);
		this.time = time;
	}

	void pause(Duration duration) {
		this.pausedUntil = Math.max(this.pausedUntil, nanos() + duration.toNanos());
	}

	@Override
	public long nanos() {
		return this.time.nanos();
	}

	@Override
	public long jitter(long nanos) {
		return this.time.jitter(nanos);
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		AtomicBoolean canceled = new AtomicBoolean();
		this.time.after(delayNanos, () -> this.time.after(this.pausedUntil - nanos(), () -> {
			if (!canceled.get()) {
				task.run();
			}
		}));
		return () -> canceled.set(true);
	}

	@Override
	public boolean await(CompletableFuture<?> result, long nanos) {
		this.time.await(result, nanos);
		this.time.pass(Duration.ofNanos(this.pausedUntil - nanos()));
		return result.isDone();
	}

	@Override
	public boolean awaitResponse(CompletableFuture<?> response, long nanos) {
		return await(response, nanos);
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return send(() -> super.acquire(command));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return send(() -> super.exchange(previous, token, next));
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		CompletionStage<Boolean> response = send(() -> super.renew(key, owner, token, lease));
		if (Thread.currentThread() == this.waitsInRealTime) {
			await(response.toCompletableFuture(), Long.MAX_VALUE);
		}
		return response;
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> renewals) {
		return renewals.stream().map((it) -> renew(it.key(), it.owner(), it.token(), it.lease())).toList();
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return send(() -> super.release(key, owner, token));
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return send(() -> super.shorten(key, owner, rest));
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		return super.subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				if (!FaultyInstance.this.disconnected && !FaultyInstance.this.losesMessages) {
					after(0, () -> listener.granted(grant));
				}
			}

		});
	}

	private synchronized <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
		CompletableFuture<T> response = new CompletableFuture<>();
		boolean responds = !this.losesNextResponse;
		if (!this.disconnected && !this.losesNextRequest) {
			this.time.after(0, () -> {
				T result = command.get().toCompletableFuture().join();
				if (responds) {
					after(this.responseTime.toNanos(), () -> response.complete(result));
				}
			});
		}
		after(CLIENT_TIMEOUT.toNanos(),
				() -> response.completeExceptionally(LockStoreException.retryable("no response")));
		pause(this.nextPause);
		this.nextPause = Duration.ZERO;
		this.losesNextRequest = false;
		this.losesNextResponse = false;
		this.commands.incrementAndGet();
		return response;
	}

}
