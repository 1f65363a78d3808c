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

import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import org.jspecify.annotations.Nullable;
import org.redisson.RedissonShutdownException;
import org.redisson.client.RedisAuthRequiredException;
import org.redisson.client.RedisConnectionException;
import org.redisson.client.RedisException;
import org.redisson.client.RedisNodeNotFoundException;
import org.redisson.client.RedisOutOfMemoryException;
import org.redisson.client.RedisReconnectedException;
import org.redisson.client.RedisTimeoutException;
import org.redisson.client.RedisWrongPasswordException;

/**
 * Converts Redisson exceptions to {@link LockStoreException}.
 * <p>
 * The server's {@linkplain RedisErrors error codes} determine the result. Redisson has
 * exception types for most of them, but looks at the first word only. The command and its
 * arguments, which Redisson appends to the message, are removed.
 */
final class RedissonFailure {

	// appended by Redisson, and by Redis for an unknown command
	private static final Pattern COMMAND = Pattern
		.compile("[.,;]?\\s*\\b(?:(?:channel|[Cc]ommands?|params):? *[\\[(:]|with args beginning with)");

	// Any other message means that only the server of one connection was replaced.
	private static final String CLIENT_CLOSED = "Redisson is shutdown";

	private static final int MAX_TEXT = 300;

	private RedissonFailure() {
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
		String mismatch = RedissonVersion.mismatch(cause);
		if (mismatch != null) {
			return new LockStoreException(mismatch + ". Next step: " + RedissonVersion.ADVICE, cause, false);
		}
		String what = "Redis could not " + action + ": ";
		return of(what, cause, withoutCommand(cause));
	}

	private static LockStoreException of(String what, Throwable cause, Throwable shown) {
		if (cause instanceof RedissonShutdownException && CLIENT_CLOSED.equals(cause.getMessage())) {
			return new LockStoreException(what + "the Redisson client has been shut down", shown, false);
		}
		String code = code(cause);
		if (code == null && isTransport(cause)) {
			return new LockStoreException(what + transport(cause), shown, true);
		}
		return RedisErrors.exception(what, code, text(cause), shown);
	}

	/**
	 * Returns whether the server that has rejected a command may have been replaced.
	 * @param failure the failure, or {@code null} if there was none
	 */
	static boolean mayBeOldMaster(@Nullable Throwable failure) {
		String code = (failure != null) ? code(failure) : null;
		return code != null && RedisErrors.mayBeOldMaster(code);
	}

	/** Returns whether the server does not know a script. */
	static boolean isNoScript(Throwable failure) {
		// Redisson has an exception for this only since 3.48.
		return String.valueOf(RedisErrors.unwrapped(failure).getMessage()).startsWith("NOSCRIPT");
	}

	private static @Nullable String code(Throwable failure) {
		// if connecting failed, the reason is in the cause
		for (Throwable t : Causes.of(failure)) {
			if (t instanceof RedisWrongPasswordException) {
				return "WRONGPASS";
			}
			if (t instanceof RedisAuthRequiredException) {
				return "NOAUTH";
			}
			if (t instanceof RedisOutOfMemoryException) {
				return "OOM";
			}
			if (t instanceof RedisException && !(t instanceof RedisTimeoutException)) {
				String code = RedisErrors.code(text(t));
				if (code != null) {
					return code;
				}
			}
		}
		return null;
	}

	private static boolean isTransport(Throwable cause) {
		return Causes.anyMatch(cause,
				(t) -> t instanceof RedisTimeoutException || t instanceof RedisConnectionException
						|| t instanceof RedisNodeNotFoundException || t instanceof RedisReconnectedException
						|| t instanceof RedissonShutdownException || t instanceof CancellationException
						|| t instanceof TimeoutException || t instanceof IOException);
	}

	private static String transport(Throwable cause) {
		return (cause instanceof RedisTimeoutException || cause instanceof TimeoutException)
				? "no response in time, the outcome is unknown" : "no connection (" + text(Causes.root(cause)) + ")";
	}

	/**
	 * Returns a failure that can be logged. Redisson's message contains the command with
	 * its arguments, which include the lock key. The other failures of a batch are
	 * suppressed exceptions of the first.
	 */
	private static Throwable withoutCommand(Throwable failure) {
		Throwable cause = failure.getCause();
		Throwable shown = (cause != null && cause != failure) ? withoutCommand(cause) : cause;
		String message = failure.getMessage();
		if (shown == cause && failure.getSuppressed().length == 0
				&& (message == null || !COMMAND.matcher(message).find())) {
			return failure;
		}
		RedisException copy = (failure instanceof RedisTimeoutException) ? new RedisTimeoutException(text(failure))
				: new RedisException(failure.getClass().getSimpleName() + ": " + text(failure));
		copy.initCause(shown);
		copy.setStackTrace(failure.getStackTrace());
		return copy;
	}

	private static String text(Throwable failure) {
		String message = failure.getMessage();
		if (message == null) {
			return failure.getClass().getSimpleName();
		}
		Matcher command = COMMAND.matcher(message);
		String text = (command.find()) ? message.substring(0, command.start()) : message;
		return (text.length() > MAX_TEXT) ? text.substring(0, MAX_TEXT) + "..." : text;
	}

}
