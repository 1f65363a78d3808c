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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory store behind an unreliable connection. A test specifies whether the next
 * commands or their responses are lost, held back or rejected.
 */
final class FaultyStore extends DelegatingLockStore {

	enum Operation {

		ACQUIRE, EXCHANGE, RENEW, SHORTEN, RELEASE, PROBE

	}

	enum Fault {

		/** The command does not reach the store; the client reports a timeout. */
		REQUEST_LOST,

		/** The store executes the command, but the client reports a timeout. */
		REPLY_LOST,

		/**
		 * The store executes the command; the response waits until {@link #deliver()}.
		 */
		REPLY_HELD_BACK,

		/** The command waits until {@link #deliver()}, then the store executes it. */
		REQUEST_HELD_BACK,

		/**
		 * The client reports a timeout; the store executes the command at
		 * {@link #deliver()}.
		 */
		REQUEST_LATE,

		/** The store rejects the command permanently. */
		REFUSED

	}

	private final Map<Operation, Deque<Fault>> plan = new EnumMap<>(Operation.class);

	private final Map<Operation, Fault> always = new EnumMap<>(Operation.class);

	private final List<Runnable> heldBack = new ArrayList<>();

	private final List<String> log = new ArrayList<>();

	private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();

	/** The number of commands that were counted, and whose fault is not applied yet. */
	private int arriving;

	private boolean dropSignals;

	private volatile boolean refuseSubscriptions;

	private boolean holdSignalsBack;

	FaultyStore(InMemoryLockStore store) {
		super(store);
		for (Operation operation : Operation.values()) {
			this.plan.put(operation, new ArrayDeque<>());
		}
	}

	synchronized void next(Operation operation, Fault... faults) {
		this.plan.get(operation).addAll(List.of(faults));
	}

	synchronized void always(Operation operation, Fault fault) {
		this.always.put(operation, fault);
	}

	synchronized void heal() {
		this.always.clear();
	}

	void refuseSubscriptions() {
		this.refuseSubscriptions = true;
	}

	synchronized void dropSignals() {
		this.dropSignals = true;
	}

	/** Holds back grant messages until {@link #deliver()}. */
	synchronized void holdSignalsBack() {
		this.holdSignalsBack = true;
	}

	/** Sends a message that did not come from the store. */
	void tell(StoreListener.Grant grant) {
		this.listeners.forEach((listener) -> listener.granted(grant));
	}

	/** Returns whether there is something to {@linkplain #deliver() deliver}. */
	synchronized boolean isHoldingBack() {
		return !this.heldBack.isEmpty();
	}

	/** Returns whether all counted commands have been executed or held back. */
	synchronized boolean isSettled() {
		return this.arriving == 0;
	}

	/** Delivers everything that was held back. */
	void deliver() {
		List<Runnable> due;
		synchronized (this) {
			due = List.copyOf(this.heldBack);
			this.heldBack.clear();
		}
		due.forEach(Runnable::run);
	}

	synchronized List<String> log() {
		return List.copyOf(this.log);
	}

	synchronized long count(Operation operation) {
		return this.log.stream().filter(operation.name()::equals).count();
	}

	@Override
	public String name() {
		return "faulty";
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return run(Operation.ACQUIRE, () -> delegate().acquire(command));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return run(Operation.EXCHANGE, () -> delegate().exchange(previous, token, next));
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return run(Operation.RENEW, () -> delegate().renew(key, owner, token, lease));
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return commands.stream()
			.map((command) -> renew(command.key(), command.owner(), command.token(), command.lease()))
			.toList();
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return run(Operation.RELEASE, () -> delegate().release(key, owner, token));
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return run(Operation.SHORTEN, () -> delegate().shorten(key, owner, rest));
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return run(Operation.PROBE, () -> delegate().probe());
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		if (this.refuseSubscriptions) {
			return () -> {
			};
		}
		this.listeners.add(listener);
		return delegate().subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				synchronized (FaultyStore.this) {
					if (FaultyStore.this.holdSignalsBack) {
						FaultyStore.this.heldBack.add(() -> listener.granted(grant));
						return;
					}
				}
				if (!FaultyStore.this.dropSignals) {
					listener.granted(grant);
				}
			}

			@Override
			public void revoked(LockKey key, String owner) {
				if (!FaultyStore.this.dropSignals) {
					listener.revoked(key, owner);
				}
			}

			@Override
			public void resumed() {
				listener.resumed();
			}

		});
	}

	private <T> CompletionStage<T> run(Operation operation, Supplier<CompletionStage<T>> command) {
		Fault fault;
		synchronized (this) {
			this.log.add(operation.name());
			Fault planned = this.plan.get(operation).poll();
			fault = (planned != null) ? planned : this.always.get(operation);
			this.arriving++;
		}
		try {
			return apply(fault, command);
		}
		finally {
			synchronized (this) {
				this.arriving--;
			}
		}
	}

	private <T> CompletionStage<T> apply(@Nullable Fault fault, Supplier<CompletionStage<T>> command) {
		if (fault == null) {
			return command.get();
		}
		return switch (fault) {
			case REQUEST_LOST -> CompletableFuture.failedStage(timeout());
			case REFUSED -> CompletableFuture.failedStage(LockStoreException.nonRetryable("refused by test"));
			case REQUEST_LATE -> {
				heldBack((answer) -> command.get().thenAccept(answer));
				yield CompletableFuture.failedStage(timeout());
			}
			case REPLY_LOST -> command.get().thenCompose((done) -> CompletableFuture.failedStage(timeout()));
			case REPLY_HELD_BACK -> heldBack(command.get()::thenAccept);
			case REQUEST_HELD_BACK -> heldBack((answer) -> command.get().thenAccept(answer));
		};
	}

	/** Returns a response that arrives when the test delivers it. */
	private synchronized <T> CompletionStage<T> heldBack(Consumer<Consumer<T>> delivery) {
		CompletableFuture<T> late = new CompletableFuture<>();
		this.heldBack.add(() -> delivery.accept(late::complete));
		return late;
	}

	private static LockStoreException timeout() {
		return LockStoreException.retryable("no answer (planned by test)");
	}

}
