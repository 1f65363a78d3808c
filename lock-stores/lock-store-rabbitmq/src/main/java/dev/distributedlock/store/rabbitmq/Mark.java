package dev.distributedlock.store.rabbitmq;

/**
 * An entry that identifies a log: another log of the same name, or one that has lost its
 * end, has a different entry at this position.
 *
 * @param position the position of the entry
 * @param millis when the leader accepted it
 */
record Mark(long position, long millis) {

	/**
	 * Returns whether the two entries cannot belong to the same log: this one is at the
	 * same or a later position, but is older.
	 */
	boolean contradicts(Mark other) {
		return this.position >= other.position && this.millis < other.millis;
	}

}
