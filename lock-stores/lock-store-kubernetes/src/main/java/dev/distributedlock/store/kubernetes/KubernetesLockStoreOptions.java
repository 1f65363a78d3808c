package dev.distributedlock.store.kubernetes;

import java.time.Duration;

/**
 * Options for a {@link KubernetesLockStore}.
 *
 * @param namespace the namespace of the Leases
 * @param prefix an arbitrary string that separates the locks of applications that share
 * the namespace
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
		return new KubernetesLockStoreOptions(namespace, "lock", Duration.ofSeconds(2), 0);
	}

}
