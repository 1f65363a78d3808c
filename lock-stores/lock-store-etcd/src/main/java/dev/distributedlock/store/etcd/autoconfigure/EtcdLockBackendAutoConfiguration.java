package dev.distributedlock.store.etcd.autoconfigure;

import java.time.Duration;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockBackend;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.etcd.EtcdLockBackend;
import dev.distributedlock.store.etcd.EtcdLockBackendOptions;
import io.etcd.jetcd.Client;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of the store on etcd, for {@code distributed-lock.backend=etcd}.
 * Uses the application's own jetcd {@link Client} if there is one. Otherwise, a client
 * only for locks is created from {@code distributed-lock.etcd.*}.
 * <p>
 * Client and store are created when the registry requests them at start-up.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, Client.class, EtcdLockBackend.class })
@ConditionalOnLockBackend("etcd")
@EnableConfigurationProperties({ DistributedLockProperties.class, EtcdLockBackendProperties.class })
public final class EtcdLockBackendAutoConfiguration {

	@Bean("dev.distributedlock.etcdClient")
	@Lazy
	LockClient<Client> distributedLockEtcdClient(ObjectProvider<Client> clients, ObjectProvider<SslBundles> bundles,
			EtcdLockBackendProperties properties, Environment environment) {
		LockClient<Client> own = LockClient.ofTheApplication(clients, "the cluster of the application's Client bean");
		if (own != null) {
			LockClient.warnIfReplaced("distributed-lock.etcd.endpoints", environment, own.target());
			return own;
		}
		String bundle = properties.sslBundle();
		SslBundle found = (bundle == null || bundle.isEmpty()) ? null : bundles.getObject().getBundle(bundle);
		Client client = EtcdClients.make(properties, found);
		return new LockClient<>(client, String.join(", ", properties.endpoints()), client::close);
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	EtcdLockBackend distributedLockBackend(LockClient<Client> client, DistributedLockProperties properties,
			EtcdLockBackendProperties etcdProperties) {
		EtcdLockBackendOptions options = options(properties, etcdProperties);
		EtcdLockBackend backend = new EtcdLockBackend(client.client(), options);
		Duration budget = etcdProperties.connectTimeout();
		// Loading the client can take longer than the time limit of a command.
		long attempts = 1 + budget.dividedBy(options.commandTimeout());
		StoreProbe.check(backend, client.target(), etcdProperties.failFast(), budget, attempts,
				EtcdDiagnosis::unavailable);
		return backend;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(LockClient<Client> client, DistributedLockProperties properties,
			EtcdLockBackendProperties etcdProperties) {
		return () -> client.target() + ", prefix '" + options(properties, etcdProperties).prefix() + "'";
	}

	private static EtcdLockBackendOptions options(DistributedLockProperties properties,
			EtcdLockBackendProperties etcdProperties) {
		EtcdLockBackendOptions defaults = EtcdLockBackendOptions.defaults();
		String keyPrefix = properties.keyPrefix();
		String prefix = etcdProperties.prefix();
		Duration commandTimeout = properties.commandTimeout();
		return ConfiguredValues.use("distributed-lock.etcd", prefix,
				() -> new EtcdLockBackendOptions(keyPrefix.isEmpty() ? prefix : prefix + '/' + keyPrefix,
						(commandTimeout != null) ? commandTimeout : defaults.commandTimeout(),
						etcdProperties.tokenOffset()));
	}

}
