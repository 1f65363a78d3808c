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

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.internal.Padding;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.StoredNames;

/**
 * Options for a {@link ZooKeeperLockStore}.
 *
 * @param root the parent of all nodes, relative to the client's namespace
 * @param keyPrefix the key prefix, as in {@code distributed-lock.key-prefix}, or an empty
 * string for none
 * @param tokenOffset an offset added to each fencing token, so that tokens keep
 * increasing after a migration from another store or a restore of the ensemble from a
 * snapshot
 * @param commandTimeout how long to wait for a response
 */
public record ZooKeeperLockStoreOptions(String root, String keyPrefix, long tokenOffset, Duration commandTimeout) {

	/** The default root. */
	public static final String DEFAULT_ROOT = "/distributed-lock";

	public ZooKeeperLockStoreOptions {
		Objects.requireNonNull(root, "'root' must not be null");
		Objects.requireNonNull(keyPrefix, "'keyPrefix' must not be null");
		Objects.requireNonNull(commandTimeout, "'commandTimeout' must not be null");
		Padding.reject("keyPrefix", keyPrefix);
		String path = path(root, keyPrefix);
		if (!path.matches("(/[\\w.:%-]+)+") || path.matches(".*/\\.{1,2}(/.*)?")) {
			throw new IllegalArgumentException(
					"'root' must be a path of names of letters, digits and . : _ % -, such as '" + DEFAULT_ROOT
							+ "', but was '" + path + "'");
		}
		if (tokenOffset < 0) {
			throw new IllegalArgumentException("'tokenOffset' must not be negative but was " + tokenOffset);
		}
		if (commandTimeout.isNegative() || commandTimeout.isZero()) {
			throw new IllegalArgumentException("'commandTimeout' must be positive but was " + commandTimeout);
		}
	}

	/**
	 * Creates options with the default key prefix.
	 * @param root the parent of all nodes
	 * @param tokenOffset an offset added to each fencing token
	 * @param commandTimeout how long to wait for a response
	 */
	public ZooKeeperLockStoreOptions(String root, long tokenOffset, Duration commandTimeout) {
		this(root, LockStore.DEFAULT_KEY_PREFIX, tokenOffset, commandTimeout);
	}

	/**
	 * Returns the default options.
	 * @return the options
	 */
	public static ZooKeeperLockStoreOptions defaults() {
		return new ZooKeeperLockStoreOptions(DEFAULT_ROOT, 0, Duration.ofSeconds(2));
	}

	/**
	 * Returns a copy with the given root, which the key prefix follows.
	 * @param root the parent of all nodes
	 * @return the options
	 */
	public ZooKeeperLockStoreOptions withRoot(String root) {
		return new ZooKeeperLockStoreOptions(root, this.keyPrefix, this.tokenOffset, this.commandTimeout);
	}

	/**
	 * Returns a copy with the given token offset.
	 * @param tokenOffset the offset added to each token
	 * @return the options
	 */
	public ZooKeeperLockStoreOptions withTokenOffset(long tokenOffset) {
		return new ZooKeeperLockStoreOptions(this.root, this.keyPrefix, tokenOffset, this.commandTimeout);
	}

	/**
	 * Returns a copy with the given command timeout.
	 * @param commandTimeout how long to wait for a response
	 * @return the options
	 */
	public ZooKeeperLockStoreOptions withCommandTimeout(Duration commandTimeout) {
		return new ZooKeeperLockStoreOptions(this.root, this.keyPrefix, this.tokenOffset, commandTimeout);
	}

	/**
	 * Returns the path below which the store writes.
	 * @return the root, followed by the key prefix
	 */
	public String path() {
		return path(this.root, this.keyPrefix);
	}

	private static String path(String root, String keyPrefix) {
		return keyPrefix.isEmpty() ? root : root + '/' + StoredNames.escape(keyPrefix);
	}

}
