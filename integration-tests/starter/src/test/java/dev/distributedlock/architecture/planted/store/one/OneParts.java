package dev.distributedlock.architecture.planted.store.one;

import dev.distributedlock.architecture.planted.store.two.TwoLockStore;
import org.redisson.Redisson;

/**
 * Planted: a part of a store that is public, uses another store, and reaches into the
 * client of a third one.
 */
public final class OneParts {

	Object use() {
		return new TwoLockStore();
	}

	Object reachInto(Redisson client) {
		return client.getCommandExecutor().getConnectionManager();
	}

}
