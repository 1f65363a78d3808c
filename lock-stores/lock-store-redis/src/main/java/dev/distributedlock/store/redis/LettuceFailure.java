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

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;

/**
 * Converts Lettuce exceptions to {@link LockStoreException}. The server's
 * {@linkplain RedisErrors error codes} determine the result; everything else is a
 * connection failure.
 */
final class LettuceFailure {

	private LettuceFailure() {
	}

	/**
	 * Creates the exception for a failed command.
	 * @param action the failed action, as in {@link LockScript#action()}
	 * @param failure the failure, possibly wrapped
	 * @return the exception; the failure itself if it already has that type
	 */
	static LockStoreException of(String action, Throwable failure) {
		Throwable cause = RedisErrors.unwrapped(failure);
		if (cause instanceof LockStoreException known) {
			return known;
		}
		String what = "Redis could not " + action + ": ";
		RedisCommandExecutionException response = Causes.find(cause, RedisCommandExecutionException.class);
		if (response != null) {
			// Redis echoes the arguments of unknown commands, which include keys.
			String text = String.valueOf(response.getMessage()).replaceFirst("(?s),? with args beginning with.*", "");
			return RedisErrors.exception(what, RedisErrors.code(text), text, new RedisCommandExecutionException(text));
		}
		if (isTimeout(cause)) {
			return new LockStoreException(what + "no response in time, the outcome is unknown", cause, true);
		}
		if (cause instanceof RejectedExecutionException || cause instanceof IllegalStateException) {
			return new LockStoreException(what + "the Lettuce client has been shut down", cause, false);
		}
		return new LockStoreException(what + "no connection (" + root(cause) + ")", cause, true);
	}

	/** Returns whether the server that has rejected a command may have been replaced. */
	static boolean mayBeOldMaster(Throwable failure) {
		RedisCommandExecutionException response = Causes.find(failure, RedisCommandExecutionException.class);
		return response != null && RedisErrors.mayBeOldMaster(String.valueOf(response.getMessage()));
	}

	/** Returns whether a failure is a timeout. */
	static boolean isTimeout(Throwable failure) {
		Throwable cause = RedisErrors.unwrapped(failure);
		return cause instanceof RedisCommandTimeoutException || cause instanceof TimeoutException;
	}

	private static String root(Throwable failure) {
		Throwable root = Causes.root(failure);
		return (root.getMessage() != null) ? root.getMessage() : root.getClass().getSimpleName();
	}

}
