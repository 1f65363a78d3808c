package dev.distributedlock.backend.record;

import dev.distributedlock.Internal;

/**
 * An owner that waits for a lock. Times are in microseconds.
 *
 * @param owner the owner
 * @param instance the name of its instance, for display
 * @param address identifies the instance, and is where to send messages to it, in the
 * format of the store
 * @param lease the requested lease
 * @param tokens the requested number of tokens
 * @param maxHolders how many may hold the lock at the same time, including this owner
 * @param seen the time of its last attempt, or of one shortly before
 */
@Internal
public record RecordWaiter(String owner, String instance, String address, long lease, int tokens, int maxHolders,
		long seen) {
}
