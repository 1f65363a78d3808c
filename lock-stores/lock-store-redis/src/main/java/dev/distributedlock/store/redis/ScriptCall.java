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
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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

	/**
	 * Returns one call that does the work of several, and passes each its part of the
	 * reply.
	 * @param failed handles a failure of the whole script
	 */
	static ScriptCall batch(LockScript script, List<ScriptCall> calls, Consumer<LockStoreException> failed) {
		List<String> keys = new ArrayList<>();
		List<String> arguments = new ArrayList<>();
		for (ScriptCall call : calls) {
			keys.addAll(call.keys);
			Collections.addAll(arguments, call.arguments);
		}
		return new ScriptCall(script, keys, arguments.toArray(new String[0]), (reply, failure) -> {
			if (failure != null) {
				failed.accept(failure);
				return;
			}
			for (int i = 0; i < calls.size(); i++) {
				calls.get(i).respond(reply.get(i));
			}
		});
	}

	/** Returns the same call with one more key and one more argument. */
	ScriptCall with(String key, String argument) {
		String[] names = this.keys.toArray(new String[this.keys.size() + 1]);
		names[names.length - 1] = key;
		String[] values = new String[this.arguments.length + 1];
		System.arraycopy(this.arguments, 0, values, 0, this.arguments.length);
		values[this.arguments.length] = argument;
		return new ScriptCall(this.script, Arrays.asList(names), values, this.response);
	}

	/** Returns the same call with another receiver. */
	ScriptCall withResponse(Response other) {
		return new ScriptCall(this.script, this.keys, this.arguments, other);
	}

	/** Completes this call with its part of the reply to a batch. */
	@SuppressWarnings("unchecked")
	private void respond(Object part) {
		if (part instanceof String error) {
			this.response.fail(RedisErrors.exception("Redis could not " + this.script.action() + ": ",
					RedisErrors.code(error), error, null));
		}
		else {
			this.response.accept((part instanceof List<?> parts) ? (List<Object>) parts : List.of(part), null);
		}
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
