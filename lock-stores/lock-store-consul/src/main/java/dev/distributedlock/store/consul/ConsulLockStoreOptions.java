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

import java.time.Duration;
import java.util.regex.Pattern;

import dev.distributedlock.internal.Padding;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.StoredNames;

/**
 * Options for a {@link ConsulLockStore}.
 *
 * @param prefix the prefix for all keys, without a leading or trailing {@code '/'}
 * @param keyPrefix the key prefix, as in {@code distributed-lock.key-prefix}, or an empty
 * string for none
 * @param commandTimeout how long to wait for a response
 * @param tokenOffset an offset added to each fencing token, so that tokens keep
 * increasing after a migration from another store or a restore from a snapshot
 */
public record ConsulLockStoreOptions(String prefix, String keyPrefix, Duration commandTimeout, long tokenOffset) {

	/** Needs no escaping in URLs or JSON. */
	private static final Pattern PREFIX = Pattern.compile("[\\w,=-][\\w.,=-]*(/[\\w,=-][\\w.,=-]*)*");

	public ConsulLockStoreOptions {
		Padding.reject("keyPrefix", keyPrefix);
		String path = path(prefix, keyPrefix);
		if (!PREFIX.matcher(path).matches()) {
			throw new IllegalArgumentException(
					"'prefix' must consist of ASCII letters, digits and '_ . , = -', with '/' "
							+ "between its parts, but was '" + path + "'");
		}
	}

	/**
	 * Creates options with the default key prefix.
	 * @param prefix the prefix for all keys
	 * @param commandTimeout how long to wait for a response
	 * @param tokenOffset an offset added to each fencing token
	 */
	public ConsulLockStoreOptions(String prefix, Duration commandTimeout, long tokenOffset) {
		this(prefix, LockStore.DEFAULT_KEY_PREFIX, commandTimeout, tokenOffset);
	}

	/**
	 * Escapes a string for use in a key. Some versions of Consul read only keys without
	 * {@code :} and {@code %}.
	 * @param text the string to escape
	 * @return a key segment that is unique to the string
	 */
	public static String escaped(String text) {
		return StoredNames.escape(text).replace(':', ',').replace('%', '=');
	}

	/**
	 * Returns the default options: the prefix {@code distributed-lock}, the key prefix
	 * {@code lock} and a command timeout of 2 seconds.
	 * @return the options
	 */
	public static ConsulLockStoreOptions defaults() {
		return new ConsulLockStoreOptions("distributed-lock", Duration.ofSeconds(2), 0);
	}

	/**
	 * Returns the path below which the store writes.
	 * @return the prefix, followed by the key prefix
	 */
	public String path() {
		return path(this.prefix, this.keyPrefix);
	}

	private static String path(String prefix, String keyPrefix) {
		return keyPrefix.isEmpty() ? prefix : prefix + '/' + escaped(keyPrefix);
	}

}
