package dev.distributedlock.architecture.planted;

import dev.distributedlock.internal.Internal;

/**
 * Planted: an API type with an internal method and an internal nested type.
 */
public interface HookedLease {

	/** Planted. */
	@Internal
	void hook();

	/** Planted. */
	@Internal
	interface Part {

	}

}
