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
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.distributedlock.LockStoreException;
import org.jspecify.annotations.Nullable;

/**
 * A script with its keys and arguments, and the receiver of its response.
 *
 * @param script the script
 * @param keys its keys, which must belong to one slot in a cluster
 * @param arguments its arguments
 * @param response receives the outcome
 */
@SuppressWarnings("ArrayRecordComponent")
record ScriptCall(LockScript script, List<String> keys, String[] arguments, Response response) {

	/** Returns the same call with another receiver. */
	ScriptCall withResponse(Response other) {
		return new ScriptCall(this.script, this.keys, this.arguments, other);
	}

	/**
	 * Receives the outcome of a script, once, usually on a client thread.
	 */
	@FunctionalInterface
	interface Response {

		/**
		 * Receives a reply or a failure.
		 * @param reply the strings, integers and lists that the script has returned;
		 * empty if it has failed
		 * @param failure why it has failed, without keys in the message
		 */
		void accept(List<Object> reply, @Nullable LockStoreException failure);

		default void fail(LockStoreException failure) {
			accept(List.of(), failure);
		}

		/**
		 * Returns a receiver that completes a future with what it reads from the reply.
		 */
		static <T> Response completing(CompletableFuture<T> result, Function<List<Object>, T> reader) {
			return (reply, failure) -> {
				try {
					var ignored = (failure != null) ? result.completeExceptionally(failure)
							: result.complete(reader.apply(reply));
				}
				catch (RuntimeException | Error ex) {
					result.completeExceptionally(ex);
				}
			};
		}

	}

}
