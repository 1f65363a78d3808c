package dev.distributedlock.store.rabbitmq;

/**
 * A record that identifies a log: another log of the same name, or one that has lost its
 * end, has a different record at this position.
 *
 * @param position the position of the record
 * @param millis when the leader accepted it
 */
record Mark(long position, long millis) {

	/**
	 * Returns whether no log contains both records: this one is not before the other, but
	 * older.
	 */
	boolean contradicts(Mark other) {
		return this.position >= other.position && this.millis < other.millis;
	}

}
