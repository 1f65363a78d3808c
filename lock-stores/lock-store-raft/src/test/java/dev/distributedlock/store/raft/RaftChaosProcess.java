package dev.distributedlock.store.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A peer that uses every kind of lock.
 */
final class RaftChaosProcess {

	private RaftChaosProcess() {
	}

	/** Arguments: those of the worker, its number, the peers and their folder. */
	public static void main(String[] arguments) throws Exception {
		RaftPeers peers = new RaftPeers(List.of(arguments[3].split(",")), Path.of(arguments[4]));
		ChaosWorker.run(open(peers, Integer.parseInt(arguments[2])), arguments);
	}

	static RaftLockStore open(RaftPeers peers, int number) {
		return new RaftLockStore(peers.options(number).responseTimeout(Duration.ofSeconds(5)).build());
	}

}
