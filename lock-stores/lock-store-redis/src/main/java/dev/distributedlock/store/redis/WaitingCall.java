package dev.distributedlock.store.redis;

import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.CommandDeadline;

/**
 * A call that waits to be sent.
 *
 * @param call the call
 * @param since the clock reading when it began to wait
 * @param deadline the deadline of its sender
 */
record WaitingCall(ScriptCall call, long since, CommandDeadline deadline) {

	/**
	 * Limits the queueing time of calls without a deadline, such as those of a quorum.
	 */
	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

	/** Returns whether the call is to be dropped instead of being sent. */
	boolean isOverdue(long now) {
		return this.deadline.hasPassed() || now - this.since >= MAX_NANOS;
	}

}
