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
package dev.distributedlock.store.zookeeper;

import java.util.function.Function;

import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;
import org.apache.curator.framework.CuratorFramework;

/**
 * A lock store backed by ZooKeeper. See the package documentation for the data it writes
 * and for its guarantees and limitations.
 * <p>
 * Every command is sent once, regardless of the client's retry policy; retrying is up to
 * the caller. {@linkplain #close() Closing} the store removes the entries of this
 * instance, but does not close the client. Thread-safe.
 */
public final class ZooKeeperLockStore extends RecordLockStore {

	/** The name of this store type. */
	public static final String NAME = "zookeeper";

	private final Function<String, ZooKeeperLockStore> copyWithKeyPrefix;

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
		super(NAME, new ZooKeeperRecords(client, options.path()),
				StoreTraits.builder()
					.with(StoreFeature.KEY_PREFIX)
					.defaultLease(DEFAULT_LEASE)
					.commandTimeout(options.commandTimeout()),
				options.tokenOffset());
		this.copyWithKeyPrefix = (keyPrefix) -> new ZooKeeperLockStore(client, new ZooKeeperLockStoreOptions(
				options.root(), keyPrefix, options.tokenOffset(), options.commandTimeout()));
	}

	/** {@inheritDoc} This store is closed. */
	@Override
	public ZooKeeperLockStore withKeyPrefix(String keyPrefix) {
		// Otherwise, this store would keep sweeping the records of its own prefix.
		close();
		return this.copyWithKeyPrefix.apply(keyPrefix);
	}

}
