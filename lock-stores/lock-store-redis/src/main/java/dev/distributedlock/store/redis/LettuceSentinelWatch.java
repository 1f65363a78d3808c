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

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.MapOutput;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the master that the sentinels report. Lettuce queries them only when it
 * connects, and a replaced master keeps its connections and grants locks until Sentinel
 * demotes it: for ten seconds, or for as long as Sentinel cannot reach it.
 */
final class LettuceSentinelWatch {

	/*-
	 * Each sentinel is polled independently, so that an unresponsive one delays nothing. Sentinels
	 * disagree during a failover, and for as long as one of them is partitioned from the
	 * others; as among themselves, the highest configuration epoch wins. The last response
	 * of an unresponsive sentinel still counts, so that an outdated one cannot lead back to the
	 * old master. It expires, because sentinels that are set up from scratch start at epoch 0.
	 * While no sentinel responds, the master stays the same.
	 *
	 * Connections are opened to the address that is known here, not through Lettuce's own
	 * lookup, so no change can fall between a lookup and the first poll.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LettuceSentinelWatch.class);

	private static final long POLL_MILLIS = 200;

	private static final long RETRY_MILLIS = 1_000;

	private static final long RESPONSE_EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final RedisClient client;

	private final RedisURI uri;

	private final List<Sentinel> sentinels;

	private volatile Runnable listener = () -> {
	};

	private volatile boolean closed;

	// This and the following fields, and those of the sentinels, are guarded by 'this'.
	private boolean started;

	private @Nullable Address address;

	private CompletableFuture<RedisURI> master = new CompletableFuture<>();

	/**
	 * Creates a watch; does not connect.
	 * @param client the client
	 * @param uri the sentinels, the name of the master, and the settings for the master
	 */
	LettuceSentinelWatch(RedisClient client, RedisURI uri) {
		this.client = client;
		this.uri = uri;
		this.sentinels = uri.getSentinels().stream().map(Sentinel::new).toList();
	}

	/**
	 * Sets the callback that runs when {@link #master()} starts returning a different
	 * address.
	 */
	void onChange(Runnable listener) {
		this.listener = listener;
	}

	/** Returns the address of the master. The first call starts the polling. */
	CompletionStage<RedisURI> master() {
		CompletionStage<RedisURI> result;
		boolean first;
		synchronized (this) {
			result = this.master;
			first = !this.started;
			this.started = true;
		}
		if (first) {
			this.sentinels.forEach(Sentinel::poll);
		}
		return result;
	}

	/** Records the outcome of a poll, and returns what has to run outside the monitor. */
	private synchronized @Nullable Runnable update(Sentinel sentinel, @Nullable Response response,
			@Nullable Throwable failure) {
		boolean repeated = sentinel.last != null;
		sentinel.polled = true;
		sentinel.failing = response == null;
		sentinel.last = (response != null) ? response : sentinel.last;
		// The first response may be outdated, so the others get one period to arrive.
		if (this.address == null && !repeated && !this.sentinels.stream().allMatch((it) -> it.polled)) {
			return null;
		}
		CompletableFuture<RedisURI> awaited = this.master;
		Address previous = this.address;
		Address named = named();
		if (named == null && previous == null) {
			this.master = new CompletableFuture<>();
			return () -> awaited.completeExceptionally(failure);
		}
		if (named == null || named.equals(previous)) {
			return null;
		}
		RedisURI next = RedisURI.builder(this.uri).withHost(named.host()).withPort(named.port()).build();
		this.address = named;
		this.master = CompletableFuture.completedFuture(next);
		if (previous == null) {
			return () -> awaited.complete(next);
		}
		return () -> {
			this.listener.run();
			logger.info("Sentinel has replaced the master '{}' at {}: locks are now at {}",
					this.uri.getSentinelMasterId(), previous, named);
		};
	}

	private @Nullable Address named() {
		long now = Ticker.system().nanos();
		Comparator<Sentinel> order = Comparator.comparingLong((it) -> (it.last != null) ? it.last.epoch() : 0);
		return this.sentinels.stream()
			.filter((it) -> it.last != null && now - it.last.time() < RESPONSE_EXPIRY_NANOS)
			.max(order.thenComparing((it) -> !it.failing))
			.map((it) -> it.last)
			.map(Response::master)
			.orElse(null);
	}

	/** Stops polling and closes the connections to the sentinels. */
	CompletionStage<Void> close() {
		this.closed = true;
		CompletableFuture<RedisURI> awaited;
		synchronized (this) {
			awaited = this.master;
		}
		awaited.completeExceptionally(new RedisException("The store has been closed"));
		return CompletableFuture.allOf(this.sentinels.stream()
			.map((it) -> it.connection.close().toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new));
	}

	private final class Sentinel {

		// Not Lettuce's sentinel connection, which logs every failed attempt.
		private final LettuceLazyConnection<StatefulRedisConnection<String, String>> connection;

		private boolean polled;

		private boolean failing;

		private @Nullable Response last;

		Sentinel(RedisURI address) {
			RedisURI timed = RedisURI.builder(address)
				.withDatabase(0)
				.withTimeout(LettuceSentinelWatch.this.uri.getTimeout())
				.build();
			this.connection = new LettuceLazyConnection<>(
					() -> LettuceSentinelWatch.this.client.connectAsync(StringCodec.UTF8, timed));
		}

		void poll() {
			CompletionStage<?> ignored = this.connection.get().thenCompose(this::ask).whenComplete(this::polled);
		}

		private CompletionStage<Response> ask(StatefulRedisConnection<String, String> open) {
			// Read the epoch first: a new epoch must never be paired with the old
			// address. The user may lack the permission for this command, which Lettuce
			// does not need.
			CompletionStage<Map<String, String>> state = open.async()
				.dispatch(CommandType.SENTINEL, new MapOutput<>(StringCodec.UTF8), arguments("MASTER"));
			CompletionStage<Long> epoch = state.thenApply((fields) -> fields.getOrDefault("config-epoch", "0"))
				.thenApply(Long::valueOf)
				.exceptionally((ex) -> 0L);
			CompletionStage<List<String>> master = open.async()
				.dispatch(CommandType.SENTINEL, new ValueListOutput<>(StringCodec.UTF8),
						arguments("GET-MASTER-ADDR-BY-NAME"));
			return master.thenCombine(epoch, (parts, number) -> {
				if (parts.size() != 2) {
					throw new RedisException("Sentinel does not monitor a master '"
							+ LettuceSentinelWatch.this.uri.getSentinelMasterId() + "'");
				}
				return new Response(new Address(parts.get(0), Integer.parseInt(parts.get(1))), number,
						Ticker.system().nanos());
			});
		}

		private CommandArgs<String, String> arguments(String subcommand) {
			return new CommandArgs<>(StringCodec.UTF8).add(subcommand)
				.addValue(LettuceSentinelWatch.this.uri.getSentinelMasterId());
		}

		private void polled(@Nullable Response response, @Nullable Throwable failure) {
			try {
				if (failure != null) {
					CompletionStage<?> ignored = this.connection.drop();
				}
				Runnable consequence = update(this, response, failure);
				if (consequence != null) {
					consequence.run();
				}
			}
			finally {
				pollAgain((failure != null) ? RETRY_MILLIS : POLL_MILLIS);
			}
		}

		private void pollAgain(long millis) {
			try {
				if (!LettuceSentinelWatch.this.closed) {
					Object ignored = LettuceSentinelWatch.this.client.getResources()
						.eventExecutorGroup()
						.schedule(this::poll, millis, TimeUnit.MILLISECONDS);
				}
			}
			catch (RejectedExecutionException ex) {
				// The client has been shut down before the store.
				CompletionStage<?> ignored = close();
			}
		}

	}

	private record Response(Address master, long epoch, long time) {
	}

	private record Address(String host, int port) {

		@Override
		public String toString() {
			return this.host + ":" + this.port;
		}

	}

}
