package dev.distributedlock.store.record;

import dev.distributedlock.internal.Internal;

/**
 * The time on which a decision is based.
 *
 * @param now the time for the expiry of leases, in microseconds since an origin that all
 * readers of the record share
 * @param leastToken the minimum value of the next fencing token, derived from the wall
 * clock so that tokens keep increasing after a record was removed
 */
@Internal
public record RecordTime(long now, long leastToken) {

	/**
	 * Creates a time from a wall clock, from which tokens are also derived.
	 * @param now microseconds since 1970
	 */
	public RecordTime(long now) {
		this(now, now);
	}

}
