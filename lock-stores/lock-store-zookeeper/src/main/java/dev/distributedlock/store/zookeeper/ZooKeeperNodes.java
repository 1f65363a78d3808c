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
package dev.distributedlock.store.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.distributedlock.store.LockStore.Subscription;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult.SetDataResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Runs client commands as completion stages, without Curator's retries. A command for a
 * node that does not exist completes with {@code null}.
 */
final class ZooKeeperNodes {

	private static final Set<Code> REJECTIONS = Set.of(Code.BADVERSION, Code.NONODE, Code.NODEEXISTS, Code.NOTEMPTY);

	private final CuratorFramework curator;

	ZooKeeperNodes(CuratorFramework curator) {
		this.curator = curator;
	}

	/** Writes atomically. */
	CompletionStage<Transaction> write(List<Op> operations) {
		return this.<Transaction>send((client, response) -> client.multi(operations, (code, path, context, results) -> {
			if (REJECTIONS.stream().anyMatch((rejection) -> rejection.intValue() == code)) {
				response.complete(new Transaction(Code.get(code), List.of()));
			}
			else {
				response.read(code,
						() -> new Transaction(Code.OK,
								results.stream()
									.filter(SetDataResult.class::isInstance)
									.map((result) -> ((SetDataResult) result).getStat())
									.toList()));
			}
		}, null)).thenApply(Objects::requireNonNull);
	}

	CompletionStage<@Nullable Node> read(String path) {
		return send((client, response) -> client.getData(path, false,
				(code, asked, context, data, state) -> response.read(code, () -> new Node(text(data), state)), null));
	}

	private static String text(byte @Nullable [] data) {
		return (data != null) ? new String(data, StandardCharsets.UTF_8) : "";
	}

	CompletionStage<@Nullable List<ACL>> acl(String path) {
		return send((client, response) -> client.getACL(path, new Stat(),
				(code, asked, context, acl, state) -> response.read(code, () -> acl), null));
	}

	/** Returns the names of the children of a node. */
	CompletionStage<@Nullable List<String>> children(String path) {
		return send((client, response) -> client.getChildren(path, false,
				(code, asked, context, names) -> response.read(code, () -> names), null));
	}

	/** Returns the size of a response above which the client closes its connection. */
	CompletionStage<Integer> maxResponseBytes() {
		return this
			.<Integer>send((client,
					response) -> response.complete(client.getClientConfig()
						.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT)))
			.thenApply(Objects::requireNonNull);
	}

	/**
	 * Ensures that the next reads show the latest writes. The server may not have them
	 * yet, especially after the client has switched servers.
	 */
	CompletionStage<?> sync(String path) {
		return send((client, response) -> client.sync(path, (code, asked, context) -> response.read(code, () -> true),
				null));
	}

	/** Returns whether the server reports no ensemble members. */
	CompletionStage<Boolean> namesNoMembers() {
		// Clients may not be allowed to read the members.
		return this
			.<Boolean>send((client, response) -> client.getConfig(false,
					(code, path, context, members, state) -> response
						.complete(code == Code.OK.intValue() && text(members).isEmpty()),
					null))
			.thenApply(Boolean.TRUE::equals);
	}

	/** Calls back when the watch has begun, and for each event of the given types. */
	Subscription watch(String path, Predicate<EventType> types, Runnable changed) {
		Watcher watcher = (event) -> {
			if (types.test(event.getType())) {
				changed.run();
			}
		};
		send((client, response) -> client.addWatch(path, watcher, AddWatchMode.PERSISTENT,
				(code, asked, context) -> changed.run(), null));
		// Removing only one watcher would leave the watch on the server.
		return () -> send((client, response) -> client.removeAllWatches(path, WatcherType.Any,
				/* local= */ true, (code, asked, context) -> response.complete(code), null));
	}

	private <T> CompletionStage<@Nullable T> send(BiConsumer<ZooKeeper, Response<T>> command) {
		Response<T> response = new Response<>();
		try {
			command.accept(this.curator.getZookeeperClient().getZooKeeper(), response);
		}
		catch (Exception ex) {
			response.completeExceptionally(ZooKeeperFailure.notConnected(ex));
		}
		return response;
	}

	/**
	 * A node.
	 *
	 * @param data its data
	 * @param state its state
	 */
	record Node(String data, Stat state) {
	}

	/**
	 * The outcome of a transaction.
	 *
	 * @param code {@code OK}, or which condition was not met
	 * @param written the states of the nodes whose data it has set
	 */
	record Transaction(Code code, List<Stat> written) {
	}

	private static final class Response<T> extends CompletableFuture<@Nullable T> {

		void read(int code, Supplier<T> value) {
			if (code == Code.OK.intValue()) {
				complete(value.get());
			}
			else if (code == Code.NONODE.intValue()) {
				complete(null);
			}
			else {
				completeExceptionally(ZooKeeperFailure.of(code));
			}
		}

	}

}
