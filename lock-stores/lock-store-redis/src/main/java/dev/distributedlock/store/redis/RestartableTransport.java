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

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * A transport that owns its client, and can shut it down while no command is in flight.
 * The next command creates another client, because neither Redisson nor Lettuce can be
 * restarted.
 *
 * @param <C> the type of the client
 */
final class RestartableTransport<C> implements RedisTransport {

	/*-
	 * A command increments 'inFlight' and then reads 'client'. A disconnect clears 'client'
	 * and then reads 'inFlight'. So either the disconnect sees the command and restores the
	 * client, or the command sees no client and waits for the monitor.
	 */

	private static final long CLOSE_SECONDS = 2;

	private final Supplier<C> clients;

	private final Function<C, RedisTransport> transports;

	private final Consumer<C> shutdown;

	private final AtomicInteger inFlight = new AtomicInteger();

	// guarded by 'this'
	private final List<Listening> listeners = new ArrayList<>();

	private volatile RedisTransport transport;

	private volatile @Nullable C client;

	private volatile boolean closed;

	/**
	 * Creates a transport with its first client.
	 * @param clients creates a client; must not wait for a connection after the first
	 * call
	 * @param transports creates the transport of a client
	 * @param shutdown shuts a client down
	 */
	RestartableTransport(Supplier<C> clients, Function<C, RedisTransport> transports, Consumer<C> shutdown) {
		this.clients = clients;
		this.transports = transports;
		this.shutdown = shutdown;
		C first = clients.get();
		this.transport = transport(first);
		this.client = first;
	}

	private RedisTransport transport(C created) {
		try {
			return this.transports.apply(created);
		}
		catch (RuntimeException | Error ex) {
			this.shutdown.accept(created);
			throw ex;
		}
	}

	/** Returns the client, after creating one if necessary. */
	C client() {
		connect();
		return Objects.requireNonNull(this.client, "The store has been closed");
	}

	private RedisTransport connected() {
		if (this.client == null) {
			connect();
		}
		return this.transport;
	}

	private synchronized void connect() {
		if (this.client == null && !this.closed) {
			C created = this.clients.get();
			this.transport = transport(created);
			this.client = created;
			this.listeners.forEach((it) -> it.subscription = this.transport.subscribe(it.listener));
		}
	}

	/**
	 * Shuts the client down, unless a command is in flight.
	 * @return whether there is no client now
	 */
	boolean disconnect() {
		C current;
		RedisTransport ending;
		synchronized (this) {
			current = this.client;
			ending = this.transport;
			this.client = null;
			if (this.inFlight.get() > 0) {
				this.client = current;
				return false;
			}
		}
		if (current != null) {
			ending.close()
				.toCompletableFuture()
				.handle((done, failure) -> true)
				.completeOnTimeout(false, CLOSE_SECONDS, TimeUnit.SECONDS)
				.join();
			this.shutdown.accept(current);
		}
		return true;
	}

	/** Shuts the client down permanently. */
	void shutDown() {
		C current;
		synchronized (this) {
			this.closed = true;
			current = this.client;
			this.client = null;
		}
		if (current != null) {
			this.shutdown.accept(current);
		}
	}

	@Override
	public void send(ScriptCall call) {
		this.inFlight.incrementAndGet();
		ScriptCall counted = call.withResponse((reply, failure) -> {
			try {
				call.response().accept(reply, failure);
			}
			finally {
				// Done afterwards, because the receiver may send queued commands.
				this.inFlight.decrementAndGet();
			}
		});
		RedisTransport current;
		try {
			current = connected();
		}
		catch (RuntimeException | Error ex) {
			counted.response()
				.fail(LockStoreException.retryable("Redis could not " + call.script().action() + ": no client", ex));
			return;
		}
		current.send(counted);
	}

	@Override
	public CompletionStage<Set<String>> keys(String pattern, int limit) {
		return connected().keys(pattern, limit);
	}

	@Override
	public void reconnect(String key) {
		this.transport.reconnect(key);
	}

	@Override
	public boolean batches() {
		return this.transport.batches();
	}

	@Override
	public boolean isCluster() {
		return this.transport.isCluster();
	}

	@Override
	public String countsListeners() {
		return this.transport.countsListeners();
	}

	@Override
	public String channel() {
		return connected().channel();
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		// Outside the monitor, because the transport may call the listener.
		RedisTransport current = connected();
		Listening listening = new Listening(listener, current.subscribe(listener));
		synchronized (this) {
			this.listeners.add(listening);
			if (current != this.transport) {
				listening.subscription = this.transport.subscribe(listener);
			}
		}
		return () -> {
			synchronized (this) {
				this.listeners.remove(listening);
			}
			listening.subscription.close();
		};
	}

	/** Keeps the client, which may still have to send a release. */
	@Override
	public CompletionStage<Void> close() {
		synchronized (this) {
			this.closed = true;
		}
		return this.transport.close();
	}

	private static final class Listening {

		private final StoreListener listener;

		private volatile Subscription subscription;

		Listening(StoreListener listener, Subscription subscription) {
			this.listener = listener;
			this.subscription = subscription;
		}

	}

}
