package dev.distributedlock.store.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.tck.LogLockBackendContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The contract on three peers with their logs on disk. All tests share them, and what a
 * test leaves to its lease is revoked after it.
 */
class RaftLockBackendIntegrationTests extends LogLockBackendContract {

	private static final RaftPeers PEERS = RaftPeers.create(3);

	private static final List<RaftLockBackend> INSTANCES = new ArrayList<>();

	@BeforeAll
	static void start() {
		for (int i = 0; i < 3; i++) {
			INSTANCES.add(open(i));
		}
	}

	/** A pause of this JVM, in which all peers are, must not end in an election. */
	private static RaftLockBackend open(int number) {
		return new RaftLockBackend(PEERS.options(number).electionTimeout(Duration.ofSeconds(5)).build());
	}

	@AfterAll
	static void stop() {
		INSTANCES.forEach(RaftLockBackend::close);
		INSTANCES.clear();
	}

	@AfterEach
	void cleanUp() {
		revokeWhatIsLeft();
	}

	/** {@inheritDoc} It comes back on its disk, as after a restart. */
	@Test
	@Override
	public void leaseLastsAlthoughItsInstanceHasGone() {
		super.leaseLastsAlthoughItsInstanceHasGone();
		// Closing waits for 5 s at most, and a peer that ends later still has its port.
		eventually("its return").ignoreExceptionsInstanceOf(LockBackendException.class).until(() -> {
			INSTANCES.get(0).close();
			INSTANCES.set(0, open(0));
			return !await(backend().probe()).isEmpty();
		});
	}

	@Override
	protected LockBackend witness() {
		return INSTANCES.get(2);
	}

	@Override
	public LockBackend backend() {
		return INSTANCES.get(0);
	}

	@Override
	public LockBackend otherInstance() {
		return INSTANCES.get(1);
	}

	/** {@inheritDoc} Three logs on one disk take their time. */
	@Override
	public Duration shortLease() {
		return Duration.ofSeconds(1);
	}

	/** {@inheritDoc} One peer of three is no majority. */
	@Override
	public LockBackend unreachable() {
		return new RaftLockBackend(RaftPeers.create(3).options(0).answerTimeout(Duration.ofSeconds(2)).build());
	}

}
