package dev.distributedlock.store.raft;

import java.util.function.LongSupplier;

/**
 * Detects that a peer no longer writes its log. Used by one thread.
 */
final class WriterWatch {

	/*-
	 * Ratis writes the log on one thread. An Error, such as a lack of memory, ends that
	 * thread's task without a report. A follower then learns of no further decisions. A
	 * leader stays the leader and confirms nothing, so no instance can lock.
	 *
	 * Looks are counted, not time, because a process that was paused must get the chance to
	 * write. While the disk hangs, there must be no looks: all peers may share the storage,
	 * and they continue when it returns.
	 */

	/** More than a disk needs that is slow for a while. */
	private static final int LOOKS = 12;

	private long flushed = Long.MIN_VALUE;

	private int looks;

	/**
	 * Takes a look.
	 * @param flushed the last record that is on the disk
	 * @param last returns the last record. Not called while earlier records are waiting,
	 * because it blocks if there are too many
	 * @return whether the same record has been waiting for many looks
	 */
	boolean isStuck(long flushed, LongSupplier last) {
		if (flushed != this.flushed) {
			this.flushed = flushed;
			this.looks = 0;
		}
		if (this.looks > 0 || last.getAsLong() > flushed) {
			this.looks++;
		}
		return this.looks >= LOOKS;
	}

	/** Returns whether a record was waiting at the last look. */
	boolean isWaiting() {
		return this.looks > 0;
	}

}
