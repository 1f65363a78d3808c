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

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.redis.ScriptCall.Response;

/**
 * What the store needs from a Redis client: running scripts on the master of their keys,
 * finding keys, and receiving messages. A command is sent once; the engine decides when
 * to retry it. Stages fail with {@link LockStoreException}, without keys in the messages.
 */
interface RedisTransport {

	/** How many names a server reads in one scan step, within about 1 ms. */
	int SEARCH_STEP = 1_000;

	/**
	 * The maximum number of concurrent scans. A scan continues after its caller has given
	 * up.
	 */
	int MAX_SEARCHES = 10;

	/** Sends a script. Does not throw: all failures are passed to the receiver. */
	void send(ScriptCall call);

	/**
	 * Runs a script that returns a list of strings and integers. A single value is
	 * returned as a list with one element.
	 */
	default CompletionStage<List<Object>> list(LockScript script, List<String> keys, String... arguments) {
		CompletableFuture<List<Object>> result = new CompletableFuture<>();
		send(new ScriptCall(script, keys, arguments, Response.completing(result, (reply) -> reply)));
		return result;
	}

	/** Runs a script that returns 1 or 0. */
	default CompletionStage<Boolean> test(LockScript script, List<String> keys, String... arguments) {
		return list(script, keys, arguments).thenApply((reply) -> (Long) reply.get(0) == 1);
	}

	/**
	 * Finds key names on all masters. Scans the whole database, in small steps, unless
	 * enough names are found earlier.
	 * @param pattern the glob pattern of the names
	 * @param limit the maximum number of names
	 */
	CompletionStage<Set<String>> keys(String pattern, int limit);

	/**
	 * Returns whether one script may acquire and release several locks. It may not if its
	 * keys must belong to one slot.
	 */
	boolean batches();

	/** Returns whether all keys of a script must belong to one slot. */
	boolean isCluster();

	/**
	 * Returns whether the server that runs a script counts the subscribers of a channel,
	 * as the scripts expect it: {@code "1"} if it counts all of them, and otherwise
	 * {@code "0"}.
	 */
	String countsListeners();

	/**
	 * Returns the channel on which this instance receives messages. Subscribes to it if
	 * there is a listener.
	 */
	String channel();

	/** Adds a listener for messages. */
	Subscription subscribe(StoreListener listener);

	/**
	 * Replaces the command connections to the master of a key, because they may lead to
	 * different servers. Does nothing in a cluster, whose nodes redirect commands.
	 */
	void reconnect(String key);

	/** Ends subscriptions, and returns or closes connections. */
	CompletionStage<Void> close();

}
