/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.etcd;

import java.util.function.Function;

import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;
import io.etcd.jetcd.Client;

/**
 * A lock store backed by etcd. See the package documentation for the data it writes and
 * for its guarantees and limitations.
 * <p>
 * Every command has a timeout, regardless of the client's retry configuration.
 * {@linkplain #close() Closing} the store does not close the client. Locks that were not
 * released remain held until their leases expire. Thread-safe.
 */
public final class EtcdLockStore extends RecordLockStore {

	/** The name of this store type. */
	public static final String NAME = "etcd";

	private final Function<String, EtcdLockStore> copyWithKeyPrefix;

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
		super(NAME, new EtcdRecords(client, options.path()),
				StoreTraits.builder()
					.with(StoreFeature.KEY_PREFIX)
					.defaultLease(DEFAULT_LEASE)
					.commandTimeout(options.commandTimeout()),
				options.tokenOffset());
		this.copyWithKeyPrefix = (keyPrefix) -> new EtcdLockStore(client,
				new EtcdLockStoreOptions(options.prefix(), keyPrefix, options.commandTimeout(), options.tokenOffset()));
	}

	/** {@inheritDoc} This store is closed. */
	@Override
	public EtcdLockStore withKeyPrefix(String keyPrefix) {
		// Otherwise, this store would keep sweeping the records of its own prefix.
		close();
		return this.copyWithKeyPrefix.apply(keyPrefix);
	}

}
