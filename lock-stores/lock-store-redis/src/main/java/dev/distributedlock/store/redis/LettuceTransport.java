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

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanCursor;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts and receives messages through Lettuce, over dedicated connections: one for
 * commands, one for renewals only, so that they never queue behind other commands, and
 * one for messages.
 *
 * @param <C> the type of the command connection
 */
final class LettuceTransport<C extends StatefulConnection<String, String>> implements RedisTransport {

	/*-
	 * A connection that times out, or that may lead to an old master, is closed with
	 * all its in-flight commands, whose outcomes are unknown. The next command opens a
	 * new connection to the master that Sentinel reports at that time. The message
	 * connection is checked by every waiting attempt, which happens at least once a
	 * second. Because it carries no commands, it is replaced whenever another connection
	 * times out: the same firewall may have dropped both. It may stay connected to a
	 * demoted master, which still receives all messages. A new subscription wakes all
	 * waiters; while the address leads to a replica, the replica would reject their
	 * attempts and thus trigger yet another subscription.
	 */

	private static final int MAX_REJECTIONS = 20;

	private static final Executor SOON = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run);

	private static final Executor AFTER_GRACE = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS,
			Runnable::run);

	private static final Executor AFTER_REFRESH = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

	/** The connections that have not responded since a command timed out. */
	private final Set<C> suspects = ConcurrentHashMap.newKeySet();

	private final LettuceLazyConnection<C> commands;

	private final LettuceLazyConnection<C> renewals;

	private final Function<C, RedisClusterAsyncCommands<String, String>> async;

	private final LettuceLazyConnection<StatefulRedisPubSubConnection<String, String>> messages;

	private final GrantListeners listeners = new GrantListeners(/* replicated= */ false);

	private final AtomicBoolean refreshed = new AtomicBoolean();

	private final AtomicInteger searches = new AtomicInteger();

	private final String channel;

	private final boolean cluster;

	private final boolean countsAllListeners;

	private volatile @Nullable LettuceSentinelWatch sentinels;

	private volatile @Nullable RedisClusterClient topology;

	/**
	 * Creates a transport; does not connect.
	 * @param connect opens a connection for commands
	 * @param async returns the commands of a connection
	 * @param connectMessages opens a connection for messages
	 * @param keys the names of keys and channels
	 * @param cluster whether the server is a cluster with slots
	 * @param countsAllListeners whether there is only one server
	 */
	LettuceTransport(Supplier<? extends CompletionStage<C>> connect,
			Function<C, RedisClusterAsyncCommands<String, String>> async,
			Supplier<? extends CompletionStage<? extends StatefulRedisPubSubConnection<String, String>>> connectMessages,
			RedisKeys keys, boolean cluster, boolean countsAllListeners) {
		this.commands = new LettuceLazyConnection<>(connect, this::resubscribe);
		this.renewals = new LettuceLazyConnection<>(connect);
		this.async = async;
		this.messages = new LettuceLazyConnection<>(() -> connectMessages.get().thenCompose(this::listen));
		this.channel = keys.channel(UUID.randomUUID().toString());
		this.cluster = cluster;
		this.countsAllListeners = countsAllListeners;
	}

	/**
	 * Replaces all connections whenever the master changes, and closes the watch with
	 * this transport. The new subscription wakes the waiters and resends recent releases.
	 */
	void follow(LettuceSentinelWatch sentinels) {
		this.sentinels = sentinels;
		sentinels.onChange(() -> {
			List.of(this.commands, this.renewals, this.messages).forEach(LettuceLazyConnection::drop);
			ensure();
		});
	}

	/**
	 * Reads the topology of a cluster up to once per second while commands fail. Lettuce
	 * does not notice a master that hangs, and a frequent periodic refresh would connect
	 * to every node each time.
	 */
	void follow(RedisClusterClient topology) {
		this.topology = topology;
	}

	private void refreshTopology() {
		RedisClusterClient client = this.topology;
		if (client != null && !this.refreshed.getAndSet(true)) {
			AFTER_REFRESH.execute(() -> this.refreshed.set(false));
			CompletionStage<?> ignored = CompletableFuture.completedStage(client)
				.thenCompose(RedisClusterClient::refreshPartitionsAsync);
		}
	}

	@Override
	public void send(ScriptCall call) {
		LettuceLazyConnection<C> way = way(call);
		if (way == this.renewals) {
			// A holder listens as well, and may send nothing else for hours.
			ensure();
		}
		CompletableFuture<C> connection = way.get();
		if (connection.isDone() && !connection.isCompletedExceptionally()) {
			run(call, connection.join(), /* bySha1= */ true, MAX_REJECTIONS);
			return;
		}
		CompletionStage<C> opening = connection;
		opening.whenComplete((opened, ex) -> {
			if (ex != null) {
				call.response().fail(LettuceFailure.of(call.script().action(), ex));
			}
			else {
				run(call, opened, /* bySha1= */ true, MAX_REJECTIONS);
			}
		});
	}

	private LettuceLazyConnection<C> way(ScriptCall call) {
		return (call.script() == LockScript.RENEW) ? this.renewals : this.commands;
	}

	private void run(ScriptCall call, C connection, boolean bySha1, int rejections) {
		LockScript script = call.script();
		CompletionStage<List<Object>> response;
		try {
			String[] names = call.keys().toArray(new String[0]);
			RedisClusterAsyncCommands<String, String> sender = this.async.apply(connection);
			response = bySha1 ? sender.evalsha(script.sha1(), ScriptOutputType.MULTI, names, call.arguments())
					: sender.eval(script.text(), ScriptOutputType.MULTI, names, call.arguments());
		}
		catch (Throwable ex) {
			failed(call, connection, ex);
			return;
		}
		response.whenComplete((reply, ex) -> {
			if (ex == null) {
				this.suspects.remove(connection);
				if (RedisErrors.mayBeOldMaster(script, reply)) {
					leaveOldMaster(call, connection);
				}
				call.response().accept(reply, null);
			}
			else if (bySha1 && RedisErrors.unwrapped(ex) instanceof RedisNoScriptException) {
				run(call, connection, /* bySha1= */ false, rejections);
			}
			else if (rejections > 0 && isRejection(ex)) {
				SOON.execute(() -> run(call, connection, bySha1, rejections - 1));
			}
			else {
				failed(call, connection, ex);
			}
		});
	}

	/**
	 * Returns whether a command was not sent. For a few milliseconds after it has opened
	 * a connection to a cluster node, Lettuce 7.8 rejects commands.
	 */
	private boolean isRejection(Throwable ex) {
		return this.cluster
				&& String.valueOf(RedisErrors.unwrapped(ex).getMessage()).startsWith("Currently not connected");
	}

	private void failed(ScriptCall call, C connection, Throwable ex) {
		if (!(RedisErrors.unwrapped(ex) instanceof RedisCommandExecutionException)) {
			refreshTopology();
		}
		if (LettuceFailure.mayBeOldMaster(ex)) {
			leaveOldMaster(call, connection);
		}
		// After a pause of the JVM, timers fire before the responses are read. Closing a
		// healthy connection would fail the commands that were sent since.
		else if (LettuceFailure.isTimeout(ex) && this.suspects.add(connection)) {
			AFTER_GRACE.execute(() -> {
				if (this.suspects.remove(connection) && leave(way(call), connection) && this.messages.isOpen()) {
					resubscribe();
				}
			});
		}
		call.response().fail(LettuceFailure.of(call.script().action(), ex));
	}

	private void leaveOldMaster(ScriptCall call, C connection) {
		refreshTopology();
		leave(way(call), connection);
	}

	/** In a cluster, a connection leads to all nodes. */
	private boolean leave(LettuceLazyConnection<C> way, C connection) {
		return !this.cluster && way.drop(connection);
	}

	@Override
	public void reconnect(String key) {
		if (!this.cluster) {
			List.of(this.commands, this.renewals).forEach(LettuceLazyConnection::drop);
		}
	}

	@Override
	public CompletionStage<Set<String>> keys(String pattern, int limit) {
		ScanArgs step = new ScanArgs().match(pattern).limit(SEARCH_STEP);
		if (this.searches.incrementAndGet() > MAX_SEARCHES) {
			this.searches.decrementAndGet();
			return CompletableFuture.failedStage(LockStoreException
				.retryable(MAX_SEARCHES + " other searches for locks in Redis are in progress: try again later"));
		}
		CompletionStage<Set<String>> names = this.commands.get()
			.thenCompose((connection) -> search(this.async.apply(connection), ScanCursor.INITIAL, step,
					new LinkedHashSet<>(), limit))
			.whenComplete((found, ex) -> this.searches.decrementAndGet());
		return names.exceptionally((ex) -> {
			throw LettuceFailure.of(LockScript.DESCRIBE.action(), ex);
		});
	}

	/** In a cluster, the client continues with the next master. */
	private static CompletionStage<Set<String>> search(RedisClusterAsyncCommands<String, String> sender,
			ScanCursor from, ScanArgs step, Set<String> found, int limit) {
		return sender.scan(from, step).thenCompose((next) -> {
			next.getKeys().stream().limit(limit - found.size()).forEach(found::add);
			return (next.isFinished() || found.size() >= limit) ? CompletableFuture.completedStage(found)
					: search(sender, next, step, found, limit);
		});
	}

	@Override
	public boolean batches() {
		return !this.cluster;
	}

	@Override
	public boolean isCluster() {
		return this.cluster;
	}

	@Override
	public String countsListeners() {
		return this.countsAllListeners ? "1" : "0";
	}

	@Override
	public String channel() {
		ensure();
		return this.channel;
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		Subscription subscription = this.listeners.add(listener);
		if (this.messages.isOpen()) {
			listener.resumed();
		}
		ensure();
		return () -> {
			subscription.close();
			if (this.listeners.isEmpty()) {
				this.messages.drop();
				// Another listener may have been added meanwhile.
				ensure();
			}
		};
	}

	/**
	 * Moves the subscription along with the command connection, which may now lead to
	 * another master. The old subscription may still appear open, and might never be
	 * checked again.
	 */
	private void resubscribe() {
		if (this.messages.isOpen()) {
			this.messages.drop();
		}
		ensure();
	}

	/** Subscribes if a subscription is wanted and missing. */
	private void ensure() {
		if (!this.listeners.isEmpty() && !this.messages.isOpen()) {
			CompletionStage<?> ignored = this.messages.get().whenComplete((connection, failure) -> {
				if (failure != null) {
					this.listeners.failed(this.channel, LettuceFailure.of("subscribe to grants", failure));
				}
			});
		}
	}

	private CompletionStage<StatefulRedisPubSubConnection<String, String>> listen(
			StatefulRedisPubSubConnection<String, String> connection) {
		connection.addListener(new RedisPubSubAdapter<>() {

			@Override
			public void message(String from, String text) {
				LettuceTransport.this.listeners.onMessage(text);
			}

			// Also called after the client has reconnected automatically.
			@Override
			public void subscribed(String to, long count) {
				LettuceTransport.this.listeners.resumed(to);
			}

		});
		return connection.async().subscribe(this.channel).handle((done, failure) -> {
			if (failure != null) {
				CompletionStage<?> ignored = connection.closeAsync();
				throw LettuceFailure.of("subscribe to grants", failure);
			}
			return connection;
		});
	}

	@Override
	public CompletionStage<Void> close() {
		this.listeners.clear();
		CompletableFuture<Void> closed = CompletableFuture.allOf(this.messages.close().toCompletableFuture(),
				this.commands.close().toCompletableFuture(), this.renewals.close().toCompletableFuture());
		LettuceSentinelWatch watch = this.sentinels;
		return (watch != null) ? CompletableFuture.allOf(closed, watch.close().toCompletableFuture()) : closed;
	}

}
