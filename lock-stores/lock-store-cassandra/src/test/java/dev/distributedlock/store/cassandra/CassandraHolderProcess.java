package dev.distributedlock.store.cassandra;

import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.PausedHolder;

/**
 * A process that holds a lock in Cassandra.
 */
final class CassandraHolderProcess {

	private static final LockRequest REQUEST = PausedHolder.request(Duration.ofSeconds(3));

	private CassandraHolderProcess() {
	}

	public static void main(String[] arguments) throws InterruptedException {
		PausedHolder.hold(new CassandraLockStore(Sessions.connect(List.of(arguments), Sessions.KEYSPACE)), REQUEST);
	}

}
