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

import java.time.Duration;

import dev.distributedlock.internal.Padding;
import dev.distributedlock.store.LockStore;

/**
 * Options for a {@link KubernetesLockStore}.
 *
 * @param namespace the namespace of the Leases
 * @param prefix an arbitrary string that separates the locks of applications that share
 * the namespace, as in {@code distributed-lock.key-prefix}
 * @param commandTimeout how long to wait for a response
 * @param tokenOffset an offset added to each fencing token, so that tokens keep
 * increasing after a migration from another store or cluster, or a restore from a
 * snapshot
 */
public record KubernetesLockStoreOptions(String namespace, String prefix, Duration commandTimeout, long tokenOffset) {

	/**
	 * Checks the options.
	 * @throws IllegalArgumentException if the namespace is not a valid name
	 */
	public KubernetesLockStoreOptions {
		Padding.reject("prefix", prefix);
		if (!namespace.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
			throw new IllegalArgumentException("'namespace' must consist of up to 63 lower-case letters, digits and "
					+ "hyphens, such as 'shop', but was '" + namespace + "'");
		}
	}

	/**
	 * Returns the default options: the prefix {@code lock} and a command timeout of 2
	 * seconds.
	 * @param namespace the namespace of the Leases
	 * @return the options
	 */
	public static KubernetesLockStoreOptions defaults(String namespace) {
		return new KubernetesLockStoreOptions(namespace, LockStore.DEFAULT_KEY_PREFIX, Duration.ofSeconds(2), 0);
	}

}
