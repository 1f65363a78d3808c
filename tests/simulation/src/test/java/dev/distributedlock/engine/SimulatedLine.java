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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * The connection between a node and the store. It loses, delays and duplicates commands,
 * responses and messages.
 */
final class SimulatedLine implements LockStore {

	static final long TIMEOUT = 500 * VirtualTime.MS;

	private static final long LATEST = 900 * VirtualTime.MS;

	private final VirtualTime time;

	private final SimulatedStore store;

	private final SimulatedNode node;

	private final HistoryChecks checks;

	private final int life;

	/** The times at which the releases of each owner have reached the store. */
	private final Map<String, LongSummaryStatistics> releases = new HashMap<>();

	private LockStore.@Nullable Subscription subscription;

	private long lastArrival;

	SimulatedLine(VirtualTime time, SimulatedStore store, SimulatedNode node, HistoryChecks checks) {
		this.time = time;
		this.store = store;
		this.node = node;
		this.checks = checks;
		this.life = node.life();
	}

	@Override
	public String name() {
		return "simulated";
	}

	@Override
	public StoreTraits traits() {
		return this.store.store().traits();
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return send(command.key(), () -> {
			attemptArrived(command);
			return this.store.acquire(command);
		}, (result) -> {
		});
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return send(next.key(), () -> {
			attemptArrived(next);
			return this.store.exchange(previous, token, next);
		}, (result) -> {
		});
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return send(key, () -> this.store.renew(key, owner, token, lease), (renewed) -> {
			if (!renewed) {
				this.checks.refused(this.node, key, owner);
			}
		});
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return send(key, () -> {
			this.releases.computeIfAbsent(owner, (first) -> new LongSummaryStatistics()).accept(this.time.now());
			return this.store.release(key, owner, token);
		}, (released) -> {
		});
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return send(key, () -> this.store.store().shorten(key, owner, rest).toCompletableFuture().join(), (held) -> {
		});
	}

	/**
	 * The engine releases an owner twice, one command timeout apart on its own clock. It
	 * cannot know of an attempt that both releases have overtaken.
	 */
	private void attemptArrived(AcquireCommand attempt) {
		LongSummaryStatistics arrivals = this.releases.get(attempt.owner());
		if (arrivals != null && arrivals.getMax() - arrivals.getMin() >= this.node.clusterTime(TIMEOUT)) {
			this.checks.allowUntilExpiry(attempt.owner(), attempt.lease().toNanos());
		}
	}

	private boolean isLost() {
		return this.time.random.nextDouble() < this.node.lossy();
	}

	private static void again(Supplier<?> command) {
		Object ignored = command.get();
	}

	private <T> CompletionStage<T> send(LockKey key, Supplier<T> command, Consumer<T> delivered) {
		Faults.maybe(300);
		this.store.received();
		CompletableFuture<T> answer = new CompletableFuture<>();
		boolean requestLost = isLost();
		boolean replyLost = isLost();
		boolean twice = isLost();
		long there = transit();
		long back = this.time.delay(this.node.lossy());
		if (requestLost || replyLost || there + back > VirtualTime.MAX_ROUND_TRIP) {
			this.node.disturbances.add(this.time.now(),
					this.time.now() + ((requestLost || replyLost) ? TIMEOUT : there + back));
		}
		if (!requestLost) {
			this.time.after(there, () -> {
				T result = command.get();
				this.checks.changed(key);
				if (!replyLost && this.life == this.node.life()) {
					this.time.after(this.node, back, () -> {
						if (answer.complete(result)) {
							delivered.accept(result);
						}
					});
				}
			});
			// A client does not resend a command that got a response: no engine could
			// detect the duplicate. A log rejects duplicates.
			if (twice && replyLost && !this.store.isLog()) {
				this.time.after(Math.min(LATEST, there + this.time.random.nextInt(400) * VirtualTime.MS),
						() -> again(command));
			}
		}
		this.time.after(this.node, TIMEOUT,
				() -> answer.completeExceptionally(LockStoreException.retryable("no answer")));
		return answer;
	}

	private long transit() {
		long delay = this.time.delay(this.node.lossy());
		if (!this.store.isLog()) {
			return delay;
		}
		this.lastArrival = Math.max(this.lastArrival, this.time.now() + delay);
		return this.lastArrival - this.time.now();
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		Subscription made = this.store.store().subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				if (SimulatedLine.this.node.owns(grant.owner())) {
					deliver(() -> listener.granted(grant));
				}
			}

			@Override
			public void lost(LockKey key, String owner) {
				if (SimulatedLine.this.node.owns(owner)) {
					deliver(() -> {
						if (!usesLaterGrant(key, owner)) {
							listener.lost(key, owner);
						}
					});
				}
			}

			@Override
			public void resumed() {
				SimulatedLine.this.time.after(SimulatedLine.this.node, SimulatedLine.this.time.delay(0),
						listener::resumed);
			}

		});
		this.subscription = made;
		return made;
	}

	/**
	 * A log reports a loss before the response that grants the lock to its owner again.
	 */
	private boolean usesLaterGrant(LockKey key, String owner) {
		return this.node.engine()
			.locks()
			.sections()
			.stream()
			.anyMatch((section) -> section.owner().equals(owner)
					&& this.store.renew(key, owner, section.grant.firstToken(), Duration.ofNanos(1)));
	}

	private void deliver(Runnable message) {
		if (this.life != this.node.life()) {
			return;
		}
		if (!isLost()) {
			this.time.after(this.node, this.time.delay(this.node.lossy()), message);
		}
		if (isLost()) {
			this.time.after(this.node, this.time.random.nextInt(4000) * VirtualTime.MS, message);
		}
	}

	/** Called when the process at this end has died. */
	void cut() {
		if (this.subscription != null) {
			this.subscription.close();
		}
	}

}
