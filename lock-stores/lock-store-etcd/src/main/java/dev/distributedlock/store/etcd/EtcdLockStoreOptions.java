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

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.internal.Padding;
import dev.distributedlock.store.LockStore;

/**
 * Options for an {@link EtcdLockStore}.
 *
 * @param prefix the prefix for all keys, relative to the client's namespace
 * @param keyPrefix the key prefix, as in {@code distributed-lock.key-prefix}, or an empty
 * string for none
 * @param commandTimeout how long to wait for a response
 * @param tokenOffset an offset added to each fencing token, so that tokens keep
 * increasing after a migration from another store or a restore of the cluster from a
 * snapshot
 */
public record EtcdLockStoreOptions(String prefix, String keyPrefix, Duration commandTimeout, long tokenOffset) {

	/** The default prefix. */
	public static final String DEFAULT_PREFIX = "/distributed-lock";

	public EtcdLockStoreOptions {
		Objects.requireNonNull(prefix, "'prefix' must not be null");
		Objects.requireNonNull(keyPrefix, "'keyPrefix' must not be null");
		Objects.requireNonNull(commandTimeout, "'commandTimeout' must not be null");
		Padding.reject("prefix", prefix);
		Padding.reject("keyPrefix", keyPrefix);
		String path = path(prefix, keyPrefix);
		if (path.isEmpty() || path.endsWith("/")) {
			throw new IllegalArgumentException(
					"'prefix' with the key prefix must not be empty and must not end with '/' but was '" + path + "'");
		}
		if (commandTimeout.isNegative() || commandTimeout.isZero()) {
			throw new IllegalArgumentException("'commandTimeout' must be positive but was " + commandTimeout);
		}
		if (tokenOffset < 0) {
			throw new IllegalArgumentException("'tokenOffset' must not be negative but was " + tokenOffset);
		}
	}

	/**
	 * Creates options with the default key prefix.
	 * @param prefix the prefix for all keys
	 * @param commandTimeout how long to wait for a response
	 * @param tokenOffset an offset added to each fencing token
	 */
	public EtcdLockStoreOptions(String prefix, Duration commandTimeout, long tokenOffset) {
		this(prefix, LockStore.DEFAULT_KEY_PREFIX, commandTimeout, tokenOffset);
	}

	/**
	 * Returns the default options.
	 * @return the options
	 */
	public static EtcdLockStoreOptions defaults() {
		return new EtcdLockStoreOptions(DEFAULT_PREFIX, Duration.ofSeconds(2), 0);
	}

	/**
	 * Returns a copy with the given prefix, which the key prefix follows.
	 * @param prefix the prefix for all keys
	 * @return the options
	 */
	public EtcdLockStoreOptions withPrefix(String prefix) {
		return new EtcdLockStoreOptions(prefix, this.keyPrefix, this.commandTimeout, this.tokenOffset);
	}

	/**
	 * Returns a copy with the given command timeout.
	 * @param commandTimeout how long to wait for a response
	 * @return the options
	 */
	public EtcdLockStoreOptions withCommandTimeout(Duration commandTimeout) {
		return new EtcdLockStoreOptions(this.prefix, this.keyPrefix, commandTimeout, this.tokenOffset);
	}

	/**
	 * Returns a copy with the given token offset.
	 * @param tokenOffset the offset added to each token
	 * @return the options
	 */
	public EtcdLockStoreOptions withTokenOffset(long tokenOffset) {
		return new EtcdLockStoreOptions(this.prefix, this.keyPrefix, this.commandTimeout, tokenOffset);
	}

	/**
	 * Returns the path below which the store writes.
	 * @return the prefix, followed by the key prefix
	 */
	public String path() {
		return path(this.prefix, this.keyPrefix);
	}

	private static String path(String prefix, String keyPrefix) {
		return keyPrefix.isEmpty() ? prefix : prefix + '/' + keyPrefix;
	}

}
