package dev.distributedlock.store.etcd;

import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;
import io.etcd.jetcd.Client;

/**
 * The store on etcd. The package description says what it writes, what it guarantees and
 * what it does not.
 * <p>
 * Every answer has a time limit, whatever retries the client is configured with.
 * {@linkplain #close() Closing} ends the session and with it all locks of this instance;
 * the client stays open. Thread-safe.
 */
public final class EtcdLockStore extends RecordLockStore {

	/** The name of this kind of store. */
	public static final String NAME = "etcd";

	/**
	 * Creates a store with default options. Does not connect.
	 * @param client the client to use
	 */
	public EtcdLockStore(Client client) {
		this(client, EtcdLockStoreOptions.defaults());
	}

	/**
	 * Creates a store. Does not connect.
	 * @param client the client to use
	 * @param options the options
	 */
	public EtcdLockStore(Client client, EtcdLockStoreOptions options) {
		super(NAME, new EtcdRecords(client, options.prefix()),
				StoreTraits.builder()
					.with(StoreFeature.KEY_PREFIX)
					.defaultLease(DEFAULT_LEASE)
					.commandTimeout(options.commandTimeout()),
				options.tokenOffset());
	}

}
