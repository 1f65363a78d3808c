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
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * The connection between a node and a {@link SimulatedStore}.
 */
final class SimulatedLine implements LockStore {

	private final VirtualTime time;

	private final SimulatedStore store;

	private final SimulatedNode node;

	private final HistoryChecks checks;

	private final SimulatedNetwork network;

	/** The times at which the releases of each owner have reached the store. */
	private final Map<String, LongSummaryStatistics> releases = new HashMap<>();

	private LockStore.@Nullable Subscription subscription;

	SimulatedLine(VirtualTime time, SimulatedStore store, SimulatedNode node, HistoryChecks checks) {
		this.time = time;
		this.store = store;
		this.node = node;
		this.checks = checks;
		this.network = new SimulatedNetwork(time, node, store.isLog());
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
		if (arrivals != null
				&& arrivals.getMax() - arrivals.getMin() >= this.node.clusterTime(SimulatedNetwork.TIMEOUT)) {
			this.checks.allowUntilExpiry(attempt.owner(), attempt.lease().toNanos());
		}
	}

	private <T> CompletionStage<T> send(LockKey key, Supplier<T> command, Consumer<T> delivered) {
		Faults.maybe(300);
		this.store.received();
		return this.network.send(() -> {
			T result = command.get();
			this.checks.changed(key);
			return result;
		}, command, delivered);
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
		this.network.deliver(message);
	}

	/** Called when the process at this end has died. */
	@Override
	public void close() {
		if (this.subscription != null) {
			this.subscription.close();
		}
	}

}
