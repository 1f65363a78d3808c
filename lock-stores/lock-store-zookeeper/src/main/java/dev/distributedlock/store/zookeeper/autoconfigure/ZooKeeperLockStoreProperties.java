package dev.distributedlock.store.zookeeper.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the store on ZooKeeper. If the application has its own
 * {@code CuratorFramework} bean, the address, credentials and time-outs of that bean are
 * used instead.
 *
 * @param connectString servers of the ensemble, separated by commas, optionally followed
 * by a path (chroot) below which the root is created
 * @param root node below which all data is written
 * @param connectTimeout how long the start of the application waits for an answer
 * @param username user name for the 'digest' scheme. Nodes can then be accessed only with
 * the same credentials.
 * @param password password for the 'digest' scheme
 * @param sslBundle name of the SSL bundle with the trusted certificates and, if the
 * servers require one, the client certificate. The connect string must then name the
 * secure ports.
 * @param tokenOffset offset that is added to each fencing token, so that tokens keep
 * rising after locks have moved from another store or the ensemble was restored from an
 * old snapshot
 * @param failFast whether the application fails to start if ZooKeeper cannot be used.
 * When disabled, it starts and reports the store as down, and locks work as soon as
 * ZooKeeper does.
 */
@ConfigurationProperties("distributed-lock.zookeeper")
record ZooKeeperLockStoreProperties(@DefaultValue("localhost:2181") String connectString,
		@DefaultValue("/distributed-lock") String root, @DefaultValue("5s") Duration connectTimeout,
		@Nullable String username, @Nullable String password, @Nullable String sslBundle, long tokenOffset,
		@DefaultValue("true") boolean failFast) {

	/** Leaves out the values, as one of them is a password. */
	@Override
	public String toString() {
		return "distributed-lock.zookeeper";
	}

}
