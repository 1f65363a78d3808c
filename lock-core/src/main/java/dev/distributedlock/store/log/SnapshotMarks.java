package dev.distributedlock.store.log;

/**
 * Determines the entries after which a snapshot is due. This is part of the replicated
 * state, so that exactly one session creates each snapshot. Not thread-safe.
 */
final class SnapshotMarks {

	/** The number of entries after which a snapshot is due. */
	static final long RECORDS = 10_000;

	/** The time after which the next entry makes a snapshot due. */
	static final long MILLIS = 60_000;

	private long position = -1;

	private long millis;

	/** Starts before the first entry. */
	SnapshotMarks() {
	}

	SnapshotMarks(BytesIn in) {
		this.position = in.integer64();
		this.millis = in.integer64();
	}

	/** Processes an entry and returns whether a snapshot is due after it. */
	boolean pass(long position, long now) {
		boolean due = position - this.position >= RECORDS || now - this.millis >= MILLIS;
		if (due) {
			this.position = position;
			this.millis = now;
		}
		return due;
	}

	void writeTo(BytesOut out) {
		out.put(this.position).put(this.millis);
	}

}
