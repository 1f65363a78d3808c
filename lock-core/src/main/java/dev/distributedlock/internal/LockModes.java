package dev.distributedlock.internal;

import dev.distributedlock.LockRequest;

/**
 * Formats the mode of a lock.
 */
public final class LockModes {

	private LockModes() {
	}

	/**
	 * Returns the name of a mode.
	 * @param maxHolders the maximum number of holders, 0 if it is unknown
	 * @return {@code exclusive}, {@code shared}, {@code permits=3}, or {@code unknown}
	 */
	public static String name(int maxHolders) {
		return switch (maxHolders) {
			case 0 -> "unknown";
			case 1 -> "exclusive";
			case LockRequest.SHARED -> "shared";
			default -> "permits=" + maxHolders;
		};
	}

}
