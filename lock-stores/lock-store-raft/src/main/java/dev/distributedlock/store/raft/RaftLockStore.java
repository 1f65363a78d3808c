package dev.distributedlock.store.raft;

import java.time.Duration;

import dev.distributedlock.store.log.LogLockStore;

/**
 * A lock store backed by Raft. This instance is one of the peers that store the locks,
 * from the creation of the store until it is closed.
 */
public final class RaftLockStore extends LogLockStore {

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "raft";

	/**
	 * Creates a store. Returns immediately; the other peers need not be available yet.
	 * @param options the options
	 */
	public RaftLockStore(RaftLockStoreOptions options) {
		this(new RaftLog(options), options.responseTimeout());
	}

	RaftLockStore(RaftLog log, Duration responseTimeout) {
		super(NAME, log, responseTimeout);
	}

}
