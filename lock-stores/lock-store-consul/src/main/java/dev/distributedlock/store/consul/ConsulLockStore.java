package dev.distributedlock.store.consul;

import java.net.URI;
import java.net.http.HttpClient;

import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;

/**
 * A lock store backed by Consul. See the package documentation for the data it writes and
 * for its guarantees and limitations.
 * <p>
 * {@linkplain #close() Closing} the store ends its session, and with it all locks of this
 * instance. Thread-safe.
 */
public final class ConsulLockStore extends RecordLockStore {

	/**
	 * Creates a store. Does not connect.
	 * @param agent the address of an agent, such as {@code http://localhost:8500}
	 * @param aclToken the ACL token to authenticate with, or an empty string for none
	 * @param http the builder for the HTTP clients, for example with an SSL context
	 * @param options the options
	 */
	public ConsulLockStore(URI agent, String aclToken, HttpClient.Builder http, ConsulLockStoreOptions options) {
		super("consul",
				new ConsulRecords(new ConsulCalls(agent, aclToken, http, options.commandTimeout()), options.prefix()),
				StoreTraits.builder()
					.with(StoreFeature.KEY_PREFIX)
					.defaultLease(DEFAULT_LEASE)
					.commandTimeout(options.commandTimeout()),
				options.tokenOffset());
	}

}
