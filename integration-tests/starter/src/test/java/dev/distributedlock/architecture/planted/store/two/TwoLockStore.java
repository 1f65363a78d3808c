package dev.distributedlock.architecture.planted.store.two;

import dev.distributedlock.architecture.planted.autoconfigure.OpenAutoConfiguration;

/**
 * Planted: a store that depends on its configuration and has none in the corresponding
 * package.
 */
public final class TwoLockStore {

	Object use() {
		return OpenAutoConfiguration.class;
	}

}
