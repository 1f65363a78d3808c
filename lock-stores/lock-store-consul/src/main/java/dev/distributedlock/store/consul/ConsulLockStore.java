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
package dev.distributedlock.store.consul;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.function.Function;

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

	private final Function<String, ConsulLockStore> copyWithKeyPrefix;

	/**
	 * Creates a store. Does not connect.
	 * @param agent the address of an agent, such as {@code http://localhost:8500}
	 * @param aclToken the ACL token to authenticate with, or an empty string for none
	 * @param http the builder for the HTTP clients, for example with an SSL context
	 * @param options the options
	 */
	public ConsulLockStore(URI agent, String aclToken, HttpClient.Builder http, ConsulLockStoreOptions options) {
		super("consul",
				new ConsulRecords(new ConsulCalls(agent, aclToken, http, options.commandTimeout()), options.path()),
				StoreTraits.builder()
					.with(StoreFeature.KEY_PREFIX)
					.defaultLease(DEFAULT_LEASE)
					.commandTimeout(options.commandTimeout()),
				options.tokenOffset());
		this.copyWithKeyPrefix = (keyPrefix) -> new ConsulLockStore(agent, aclToken, http, new ConsulLockStoreOptions(
				options.prefix(), keyPrefix, options.commandTimeout(), options.tokenOffset()));
	}

	/** {@inheritDoc} This store is closed. */
	@Override
	public ConsulLockStore withKeyPrefix(String keyPrefix) {
		// Otherwise, this store would keep sweeping the records of its own prefix.
		close();
		return this.copyWithKeyPrefix.apply(keyPrefix);
	}

}
