package dev.distributedlock.store.raft;

import java.time.Duration;

import dev.distributedlock.store.log.LogLockBackend;

/**
 * The store on Raft. This instance is one of the peers that store the locks, from the
 * creation of the store until it is closed.
 */
public final class RaftLockBackend extends LogLockBackend {

	/** The name of this store in {@code distributed-lock.backend}. */
	public static final String NAME = "raft";

	/**
	 * Creates a store. Returns immediately; the other peers need not be available yet.
	 * @param options the options
	 */
	public RaftLockBackend(RaftLockBackendOptions options) {
		this(new RaftLog(options), options.answerTimeout());
	}

	RaftLockBackend(RaftLog log, Duration answerTimeout) {
		super(NAME, log, answerTimeout);
	}

}
