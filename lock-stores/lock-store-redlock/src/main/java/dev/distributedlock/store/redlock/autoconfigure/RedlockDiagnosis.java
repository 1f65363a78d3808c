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
package dev.distributedlock.store.redlock.autoconfigure;

import javax.net.ssl.SSLException;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;

/**
 * Describes why no majority of the servers can vote.
 */
final class RedlockDiagnosis {

	private static final String WAY_OUT = System.lineSeparator()
			+ "To start without them, set 'distributed-lock.redlock.fail-fast' to false: the store is reported as down, "
			+ "and locks work as soon as a majority can vote. To use another store, set 'distributed-lock.store'.";

	private RedlockDiagnosis() {
	}

	static StoreStartupException unavailable(RedlockProperties properties, Throwable failure) {
		return new StoreStartupException(
				"Cannot use the quorum of Redis servers " + String.join(", ", properties.addresses())
						+ " as the store for distributed locks." + System.lineSeparator() + failure.getMessage() + ".",
				check(properties, failure) + WAY_OUT, failure);
	}

	private static String check(RedlockProperties properties, Throwable failure) {
		if (Causes.mention(failure, "WRONGPASS") || Causes.mention(failure, "NOAUTH")) {
			return "Check 'distributed-lock.redlock.username' and 'distributed-lock.redlock.password', which must be the "
					+ "same on all servers.";
		}
		if (Causes.mention(failure, "NOPERM")) {
			return "Grant the user 'distributed-lock.redlock.username' the commands, keys and channels that locks need, "
					+ "and INFO.";
		}
		if (Causes.find(failure, SSLException.class) != null) {
			return "Check that the servers use TLS on these ports, that their certificates name these hosts, and "
					+ "that the SSL bundle in 'distributed-lock.redlock.ssl-bundle' trusts them.";
		}
		if (failure.getCause() == null && Causes.mention(failure, "can vote")) {
			return "Wait until a majority has been up for 'distributed-lock.redlock.restart-delay' ("
					+ properties.restartDelay().toSeconds()
					+ "s), because a server may have lost its locks when it restarted. If the servers have been up for "
					+ "longer, allow their user to run the INFO command.";
		}
		return "Check that a majority of the servers is running, is neither full nor read-only, and can be reached at "
				+ "'distributed-lock.redlock.addresses'.";
	}

}
