package dev.distributedlock.store.zookeeper;

import dev.distributedlock.LockStoreException;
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
		return new LockStoreException("ZooKeeper answered " + name + hint(code), cause, isRetryable(code));
	}

	static LockStoreException notConnected(Exception cause) {
		return new LockStoreException("ZooKeeper is not connected (" + cause.getMessage() + ')', cause,
				/* retryable= */ true);
	}

	static LockStoreException tooManyToList(int locks) {
		return new LockStoreException(
				"ZooKeeper has " + locks + " nodes of locks, too many to list. "
						+ "Raise the system property jute.maxbuffer of this application",
				null, /* retryable= */ false);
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
			case NOAUTH -> ": the client may not use the nodes of the locks; check its credentials and their ACL";
			case AUTHFAILED -> ": the credentials of the client are wrong";
			case INVALIDACL -> ": the ACL of the root of the locks cannot be used for other nodes";
			case MARSHALLINGERROR -> ": the answer may be larger than jute.maxbuffer";
			case QUOTAEXCEEDED -> ": there is a quota on the nodes of the locks";
			default -> "";
		};
	}

}
