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
package dev.distributedlock.store.kubernetes;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;

/**
 * A lock store backed by Kubernetes Leases. See the package documentation for the data it
 * writes and for its guarantees and limitations.
 * <p>
 * The default lease is 30 seconds rather than the 10 seconds of other record stores,
 * because each renewal is a separate request, and because an API server takes longer to
 * restart. Thread-safe.
 */
public final class KubernetesLockStore extends RecordLockStore {

	private final Function<String, KubernetesLockStore> copyWithKeyPrefix;

	/**
	 * Creates a store. Does not connect.
	 * @param server the address of the API server, such as {@code https://10.96.0.1:443}
	 * @param token returns the current bearer token, or an empty string for none. It is
	 * called before each request, on several store threads, and may block briefly
	 * @param http the builder for the HTTP clients, with an SSL context that trusts the
	 * API server
	 * @param options the options
	 * @throws IllegalArgumentException if the address is not an HTTP address, or contains
	 * user info or a query
	 */
	public KubernetesLockStore(URI server, Supplier<String> token, HttpClient.Builder http,
			KubernetesLockStoreOptions options) {
		super("kubernetes",
				new KubernetesRecords(new ApiServer(server, token, http, options.commandTimeout()),
						new Leases(options.namespace(), options.prefix())),
				StoreTraits.builder().with(StoreFeature.KEY_PREFIX).commandTimeout(options.commandTimeout()),
				options.tokenOffset());
		this.copyWithKeyPrefix = (keyPrefix) -> new KubernetesLockStore(server, token, http,
				new KubernetesLockStoreOptions(options.namespace(), keyPrefix, options.commandTimeout(),
						options.tokenOffset()));
	}

	/** {@inheritDoc} This store is closed. */
	@Override
	public KubernetesLockStore withKeyPrefix(String keyPrefix) {
		// Otherwise, this store would keep sweeping the records of its own prefix.
		close();
		return this.copyWithKeyPrefix.apply(keyPrefix);
	}

}
