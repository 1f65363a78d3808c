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
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.internal.concurrent.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Interprets server errors, regardless of which client reports them. The error code
 * determines the meaning. Before Redis 7, errors within a script are worded differently,
 * so the whole message is searched for the code.
 * <p>
 * Only a known mistake is permanent. Proxies, managed services and each server version
 * report an outage in their own words, so callers retry after any other error.
 */
final class RedisErrors {

	private static final Pattern CODE = Pattern.compile("(?:^|[ :]-?)(READONLY|LOADING|MASTERDOWN|CLUSTERDOWN|TRYAGAIN"
			+ "|ASK|MOVED|BUSY|NOREPLICAS|NOSCRIPT|NOAUTH|WRONGPASS|NOPERM|OOM|MISCONF|WRONGTYPE|LOCKFORMAT"
			+ "|CROSSSLOT|LOCKVERSION|RECOVERING)\\b");

	// the Redis message, which has no error code, for a command within a script
	private static final Pattern NO_PERMISSION = Pattern.compile("The user executing the script|ACL failure in script");

	// the Redis messages for the command that follows a script if grants must be
	// replicated: on a replica, and on a master that is demoted during the command
	private static final Pattern WAIT_ON_REPLICA = Pattern
		.compile("WAIT cannot be used with replica|UNBLOCKED force unblock");

	// the Redis message, which has no error code, for a connection beyond 'maxclients'
	private static final String TOO_MANY_CLIENTS = "max number of clients";

	// the end of an error; Redis 7 appends the position in the script
	private static final Pattern END = Pattern.compile("(\\.? script: \\w+, on @user_script:\\d+)?\\.?$");

	/** The known mistakes. */
	private static final Map<String, String> NEXT_STEP = Map.of( //
			"NOAUTH", "set a password for the Redis connection", //
			"WRONGPASS", "correct the user name or password of the Redis connection", //
			"NOPERM", "grant the Redis user the commands, keys and channels that locks need", //
			"OOM", "the server's memory is full: raise 'maxmemory' or remove other data", //
			"MISCONF", "the server rejects writes because it cannot save to disk: free disk space", //
			"WRONGTYPE", "another application uses a key of the same name: choose another key prefix", //
			"CROSSSLOT", "the keys of a lock must be in one slot: use a server that honors hash tags", //
			"LOCKVERSION", "use Redis 5 or later. In tests, replace an embedded Redis with a newer one or a container", //
			"LOCKFORMAT", "a later version of this library has written the lock: upgrade this instance");

	private static final Map<String, String> PASSING = Map.ofEntries(
			Map.entry("READONLY", "this node is a replica, a failover may be in progress"),
			Map.entry("LOADING", "the server is loading its data"),
			Map.entry("MASTERDOWN", "the replica has lost its master"),
			Map.entry("CLUSTERDOWN", "the cluster does not serve all slots"),
			Map.entry("TRYAGAIN", "slots of the cluster are being moved"),
			Map.entry("ASK", "slots of the cluster are being moved"),
			Map.entry("MOVED", "slots of the cluster have moved"), //
			Map.entry("BUSY", "a script blocks the server"),
			Map.entry("NOREPLICAS", "too few replicas are connected to the master"),
			// The transports send a missing script themselves. Redisson's script cache
			// turns that into two commands, which may reach different servers.
			Map.entry("NOSCRIPT", "a script was missing again after it was loaded, a failover may be in progress"),
			Map.entry("MAXCLIENTS", "the server accepts no more connections"));

	/**
	 * The errors by which a server reports that it cannot serve as the master: it is a
	 * replica, is loading the data of its successor, is cut off from its replicas or its
	 * cluster, or has a fault that causes a failover. An unknown error is not among them,
	 * because a proxy also returns one if only one of its shards is unavailable.
	 */
	private static final Set<String> OLD_MASTER = Set.of("READONLY", "MASTERDOWN", "MOVED", "LOADING", "NOREPLICAS",
			"CLUSTERDOWN", "BUSY", "MISCONF");

	private RedisErrors() {
	}

	/** Returns whether the server has rejected keys from different slots. */
	static boolean isCrossSlot(Throwable failure) {
		return String.valueOf(failure.getMessage()).contains("CROSSSLOT");
	}

	/** Returns whether a command has failed because its client is closed for good. */
	static boolean isShutDown(Throwable failure) {
		return String.valueOf(failure.getMessage()).endsWith("client has been shut down");
	}

	/** Returns whether the failure of a stage may be transient. */
	static boolean isRetryable(Throwable failure) {
		return unwrapped(failure) instanceof LockStoreException known && known.isRetryable();
	}

	/**
	 * Returns whether the server may never accept the script that has failed. The store
	 * then does without a script that locks do not need.
	 */
	static boolean mayBePermanent(Throwable failure) {
		return unwrapped(failure) instanceof LockStoreException known
				&& (!known.isRetryable() || known instanceof UnknownErrorException);
	}

	/**
	 * Returns the failure of a stage, which may be wrapped.
	 */
	static Throwable unwrapped(Throwable failure) {
		return Futures.unwrap(failure);
	}

	/**
	 * Returns the code of an error, or {@code null} if its message contains no known
	 * code.
	 */
	static @Nullable String code(String text) {
		if (NO_PERMISSION.matcher(text).find()) {
			return "NOPERM";
		}
		if (WAIT_ON_REPLICA.matcher(text).find()) {
			return "READONLY";
		}
		if (text.contains(TOO_MANY_CLIENTS)) {
			return "MAXCLIENTS";
		}
		Matcher matcher = CODE.matcher(text);
		return matcher.find() ? matcher.group(1) : null;
	}

	/**
	 * Returns whether an error says that the server may have been replaced.
	 * @param text the error message
	 */
	static boolean mayBeOldMaster(String text) {
		String code = code(text);
		return code != null && OLD_MASTER.contains(code);
	}

	/**
	 * Returns whether a reply says that the server may have been replaced, although the
	 * script did not fail: in a batch, each lock has its own result.
	 */
	static boolean mayBeOldMaster(LockScript script, @Nullable Object reply) {
		return (script == LockScript.RENEW || script == LockScript.MANY) && reply instanceof List<?> responses
				&& responses.stream().anyMatch((response) -> response instanceof String text && mayBeOldMaster(text));
	}

	/** Creates the exception for a command that a recovery has rejected or delayed. */
	static LockStoreException recovering() {
		return new StoreRecoveringException("Redis has restarted or has a new master, and grants no locks "
				+ "until all instances have reclaimed theirs; a retry may succeed");
	}

	/**
	 * Creates the exception for an error.
	 * @param what the failed action, as the beginning of a sentence
	 * @param code the code, {@code null} if it has no known one
	 * @param text the error message, without keys
	 * @param cause the cause, without keys
	 */
	static LockStoreException exception(String what, @Nullable String code, String text, @Nullable Throwable cause) {
		if ("RECOVERING".equals(code)) {
			return recovering();
		}
		String passing = (code != null) ? PASSING.get(code) : null;
		if (passing != null) {
			return new LockStoreException(what + code + ", " + passing + "; a retry may succeed", cause, true);
		}
		// Redisson removes some codes from the message.
		String reason = (code == null || text.contains(code)) ? text : code + ' ' + text;
		String message = what + END.matcher(reason).replaceFirst("");
		String step = (code != null) ? NEXT_STEP.get(code) : null;
		return (step != null) ? LockStoreException.nonRetryable(message + ". Next step: " + step, cause)
				: new UnknownErrorException(message, cause);
	}

	/** An error that may be an outage or a rejection. */
	private static final class UnknownErrorException extends LockStoreException {

		private static final long serialVersionUID = 1L;

		UnknownErrorException(String message, @Nullable Throwable cause) {
			super(message, cause, /* retryable= */ true);
		}

	}

}
