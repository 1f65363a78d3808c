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
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreSleep;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine's access to the store. Sends commands, translates their failures to
 * {@link LockStoreException}s, and manages the message subscription.
 */
final class StoreGateway {

	/**
	 * The time after which a command is retried even though its response is still
	 * pending.
	 */
	static final long SILENCE = TimeUnit.MINUTES.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(StoreGateway.class);

	private static final Set<StoreFeature> MESSAGES = EnumSet.of(StoreFeature.QUEUE, StoreFeature.SIGNALS,
			StoreFeature.REVOCATION, StoreFeature.LOSSES);

	private final LockStore store;

	private final StoreTraits traits;

	private final String name;

	private final Timeline time;

	private final Duration timeout;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	private final OutageTracker outages;

	private final StoreSleep sleep;

	private final WakeUpGate gate;

	private LockStore.@Nullable Subscription subscription;

	private volatile LockStore.@Nullable Subscription losses;

	private volatile boolean subscribed;

	private volatile boolean closed;

	StoreGateway(LockStore store, String name, Timeline time, Duration timeout, Rejections rejections,
			EventDispatcher listeners) {
		this.store = store;
		this.traits = store.traits();
		this.name = name;
		this.time = time;
		this.timeout = timeout;
		this.rejections = rejections;
		this.listeners = listeners;
		this.outages = new OutageTracker(name, store, time, timeout, listeners);
		// A mock returns null.
		this.sleep = Objects.requireNonNullElse(store.sleepState(), StoreSleep.NEVER);
		this.gate = new WakeUpGate(this.sleep, time);
	}

	WakeUpGate gate() {
		return this.gate;
	}

	boolean isAsleep() {
		return this.sleep.isAsleep();
	}

	void keepAwake() {
		var ignored = this.sleep.wake();
	}

	StoreTraits traits() {
		return this.traits;
	}

	boolean supports(StoreFeature feature) {
		return this.traits.has(feature);
	}

	/**
	 * Returns the deadline of a command: the end of the command timeout.
	 * @param recipient keeps the command useful for as long as it awaits the response
	 */
	CommandDeadline deadline(long sentAt, @Nullable Recipient recipient) {
		return new CommandDeadline() {

			@Override
			public boolean hasPassed() {
				return (recipient == null || !recipient.awaitsResponse())
						&& StoreGateway.this.time.nanos() - sentAt >= TimedWaits.nanos(StoreGateway.this.timeout);
			}

			@Override
			public void postponed(LockStoreException reason) {
				if (recipient != null) {
					recipient.postponed(reason);
				}
			}

		};
	}

	/** Sends a command. The response is either a result or a failure, never both. */
	<T> void send(Command kind, CommandDeadline deadline, Function<LockStore, CompletionStage<T>> command,
			BiConsumer<@Nullable T, @Nullable LockStoreException> response) {
		CompletionStage<T> stage;
		try {
			stage = Objects.requireNonNull(deadline.applyTo(() -> command.apply(this.store)), "it returned no stage");
		}
		// A store written in Kotlin may also throw an undeclared checked exception.
		catch (Throwable ex) {
			response.accept(null, failed(kind, ex));
			return;
		}
		stage.whenComplete((result, failure) -> {
			if (result == null) {
				response.accept(null,
						failed(kind, (failure != null) ? failure : new IllegalStateException("it returned no result")));
				return;
			}
			if (!isDenial(result)) {
				this.outages.succeeded(kind);
			}
			response.accept(result, null);
		});
	}

	/** A store may still deny locks although it can no longer grant any. */
	private static boolean isDenial(Object result) {
		return result instanceof Denied
				|| (result instanceof LockStore.Exchange exchange && exchange.next() instanceof Denied);
	}

	/** Sends renewals in one batch, and returns a stage for each of them. */
	List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		try {
			if (commands.size() == 1) {
				RenewCommand one = commands.get(0);
				return List.of(this.store.renew(one.key(), one.owner(), one.token(), one.lease()));
			}
			List<CompletionStage<Boolean>> stages = this.store.renewAll(commands);
			if (stages.size() == commands.size()) {
				return stages;
			}
			throw new IllegalStateException(
					"it returned " + stages.size() + " results for " + commands.size() + " renewals");
		}
		catch (Throwable ex) {
			return Collections.nCopies(commands.size(), CompletableFuture.failedStage(ex));
		}
	}

	/** Sends a command whose failure does not count as an outage. */
	<T> CompletableFuture<T> sendUntracked(Function<LockStore, CompletionStage<T>> command) {
		return CompletableFuture.completedFuture(this.store).thenCompose(command);
	}

	/**
	 * Queries the store on behalf of an operator, and waits for the response. A failure
	 * does not count as an outage: a store with a lot of other data may be too slow for
	 * this query even though locking works.
	 */
	<T> T ask(@Nullable StoreFeature needed, Function<LockStore, CompletionStage<T>> question) {
		return ask(needed, /* timeouts= */ 1, question);
	}

	/** Asks a question whose response may take the given number of command timeouts. */
	<T> T ask(@Nullable StoreFeature needed, int timeouts, Function<LockStore, CompletionStage<T>> question) {
		if (needed != null && !this.traits.has(needed)) {
			throw new UnsupportedOperationException(
					"The store '" + this.name + "' can neither list the locks of all instances nor end their grants");
		}
		this.gate.pass();
		CompletableFuture<T> response = sendUntracked(question);
		if (!TimedWaits.await(response, TimedWaits.nanos(this.timeout.multipliedBy(timeouts)), this.time)) {
			throw this.rejections.noResponse();
		}
		try {
			return response.join();
		}
		catch (CompletionException | CancellationException ex) {
			throw failure(ex);
		}
	}

	/** Records that the store has not responded in time, and returns the failure. */
	LockStoreException timedOut(Command kind) {
		return failed(kind, this.rejections.noResponse());
	}

	/** Records that a command has failed, and returns the failure. */
	LockStoreException failed(Command kind, Throwable thrown) {
		LockStoreException failure = failure(thrown);
		this.outages.failed(kind, failure);
		return failure;
	}

	private LockStoreException failure(Throwable thrown) {
		Throwable cause = Futures.unwrap(thrown);
		return (cause instanceof LockStoreException known) ? known
				: LockStoreException.retryable("The store '" + this.name + "' failed: " + cause, cause);
	}

	void addLossListener(StoreListener listener) {
		this.losses = this.store.addLossListener(listener);
	}

	boolean isSubscribed() {
		return this.subscribed;
	}

	/** Subscribes to the store's messages, once. Without them, the engine polls. */
	void subscribe(StoreListener listener) {
		if (this.subscribed || this.traits.features().stream().noneMatch(MESSAGES::contains)) {
			return;
		}
		synchronized (this) {
			if (this.subscribed || this.closed) {
				return;
			}
			// The store may call the listener, and so re-enter this method, before it
			// returns.
			this.subscribed = true;
		}
		try {
			LockStore.Subscription made = this.store.subscribe(listener);
			synchronized (this) {
				this.subscription = made;
			}
			if (this.closed) {
				made.close();
			}
		}
		catch (Throwable ex) {
			this.subscribed = false;
			this.listeners.later(() -> logger.debug("Subscribing to the store's messages failed", ex));
		}
	}

	void close() {
		this.outages.close();
		LockStore.Subscription open;
		synchronized (this) {
			this.closed = true;
			open = this.subscription;
		}
		Stream.of(this.losses, open).filter(Objects::nonNull).forEach(LockStore.Subscription::close);
	}

	/** A caller or a grant for which a command is sent. */
	interface Recipient {

		boolean awaitsResponse();

		default void postponed(LockStoreException reason) {
		}

	}

}
