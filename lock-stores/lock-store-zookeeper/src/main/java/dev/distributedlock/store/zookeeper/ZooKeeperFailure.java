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

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Futures;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * Translates ZooKeeper return codes into this library's exceptions.
 */
final class ZooKeeperFailure {

	private ZooKeeperFailure() {
	}

	/** Returns the exception for a return code. */
	static LockStoreException of(int returnCode) {
		Code code = Code.get(returnCode);
		// Omits the path, which contains the key.
		KeeperException cause = KeeperException.create((code != null) ? code : Code.SYSTEMERROR);
		String name = (code != null) ? code.name() : Integer.toString(returnCode);
		return new LockStoreException("ZooKeeper responded with " + name + hint(code), cause, isRetryable(code));
	}

	static LockStoreException notConnected(Exception cause) {
		return LockStoreException.retryable("ZooKeeper is not connected (" + cause.getMessage() + ')', cause);
	}

	static LockStoreException tooManyToList(int locks, String problem, int limit) {
		return LockStoreException.nonRetryable("A listing of the " + locks + " lock nodes in ZooKeeper " + problem
				+ ", and the client accepts " + limit + " bytes. "
				+ "Next step: raise the system property jute.maxbuffer of this application");
	}

	static boolean isConnectionLoss(Throwable failure) {
		return Futures.unwrap(failure).getCause() instanceof KeeperException.ConnectionLossException;
	}

	private static boolean isRetryable(@Nullable Code code) {
		if (code == null) {
			return false;
		}
		return switch (code) {
			case CONNECTIONLOSS, OPERATIONTIMEOUT, SESSIONEXPIRED, SESSIONMOVED, NOTREADONLY, NONODE, NODEEXISTS,
					RUNTIMEINCONSISTENCY, REQUESTTIMEOUT, THROTTLEDOP ->
				true;
			default -> false;
		};
	}

	private static String hint(@Nullable Code code) {
		if (code == null) {
			return "";
		}
		return switch (code) {
			case NOAUTH -> ": the client is not allowed to use the lock nodes; check its credentials and their ACL";
			case AUTHFAILED -> ": the client's credentials are invalid";
			case INVALIDACL -> ": the ACL of the lock root cannot be used for other nodes";
			case MARSHALLINGERROR -> ": the response may be larger than jute.maxbuffer";
			case QUOTAEXCEEDED -> ": there is a quota on the lock nodes";
			default -> "";
		};
	}

}
