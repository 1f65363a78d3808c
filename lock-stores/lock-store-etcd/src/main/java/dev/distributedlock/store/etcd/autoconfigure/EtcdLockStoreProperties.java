package dev.distributedlock.store.etcd.autoconfigure;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the store on etcd. If the application has its own jetcd
 * {@code Client} bean, the addresses, credentials and TLS settings of that bean are used
 * instead.
 *
 * @param endpoints addresses of the members of the cluster, with 'https' for TLS
 * @param prefix prefix of all keys
 * @param connectTimeout how long the start of the application waits for an answer
 * @param username user name
 * @param password password
 * @param sslBundle name of the SSL bundle with the trusted certificates and, if the
 * servers require one, the client certificate
 * @param tokenOffset offset that is added to each fencing token, so that tokens keep
 * rising after locks have moved from another store or the cluster was restored from a
 * snapshot
 * @param failFast whether the application fails to start if etcd cannot be used. When
 * disabled, it starts and reports the store as down, and locks work as soon as etcd does.
 */
@ConfigurationProperties("distributed-lock.etcd")
record EtcdLockStoreProperties(@DefaultValue("http://localhost:2379") List<String> endpoints,
		@DefaultValue("/distributed-lock") String prefix, @DefaultValue("5s") Duration connectTimeout,
		@Nullable String username, @Nullable String password, @Nullable String sslBundle, long tokenOffset,
		@DefaultValue("true") boolean failFast) {

	/** Leaves out the values, as one of them is a password. */
	@Override
	public String toString() {
		return "distributed-lock.etcd";
	}

}
