package dev.distributedlock.store.zookeeper;

import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;
import org.apache.curator.framework.CuratorFramework;

/**
 * The store on ZooKeeper. The package description says what it writes, what it guarantees
 * and what it does not.
 * <p>
 * Every command is sent once, whatever retries the client is configured with; repeating
 * it is up to the caller. {@linkplain #close() Closing} removes the entries of this
 * instance; the client stays open. Thread-safe.
 */
public final class ZooKeeperLockStore extends RecordLockStore {

	/** The name of this kind of store. */
	public static final String NAME = "zookeeper";

	/**
	 * Creates a store with default options. Does not connect.
	 * @param client the client to use, which must be started before the first command
	 */
	public ZooKeeperLockStore(CuratorFramework client) {
		this(client, ZooKeeperLockStoreOptions.defaults());
	}

	/**
	 * Creates a store. Does not connect.
	 * @param client the client to use, which must be started before the first command
	 * @param options the options
	 */
	public ZooKeeperLockStore(CuratorFramework client, ZooKeeperLockStoreOptions options) {
		super(NAME, new ZooKeeperRecords(client, options.root()),
				StoreTraits.builder()
					.with(StoreFeature.KEY_PREFIX)
					.defaultLease(DEFAULT_LEASE)
					.commandTimeout(options.commandTimeout()),
				options.tokenOffset());
	}

}
