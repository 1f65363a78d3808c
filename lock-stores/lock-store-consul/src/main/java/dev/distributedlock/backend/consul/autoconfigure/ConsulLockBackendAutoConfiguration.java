package dev.distributedlock.backend.consul.autoconfigure;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockBackend;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.backend.consul.ConsulLockBackend;
import dev.distributedlock.backend.consul.ConsulLockBackendOptions;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration of the store on Consul, for {@code distributed-lock.backend=consul}.
 * The store is created when the registry requests it at start-up.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, ConsulLockBackend.class })
@ConditionalOnLockBackend("consul")
@EnableConfigurationProperties({ DistributedLockProperties.class, ConsulLockBackendProperties.class })
public final class ConsulLockBackendAutoConfiguration {

	@Bean("dev.distributedlock.backend")
	@Lazy
	ConsulLockBackend distributedLockBackend(ObjectProvider<SslBundles> bundles, DistributedLockProperties properties,
			ConsulLockBackendProperties consul) {
		HttpClient.Builder http = HttpClient.newBuilder();
		if (StringUtils.hasLength(consul.sslBundle())) {
			http.sslContext(bundles.getObject().getBundle(consul.sslBundle()).createSslContext());
		}
		Duration timeout = Objects.requireNonNullElse(properties.commandTimeout(),
				ConsulLockBackendOptions.defaults().commandTimeout());
		String prefix = prefix(properties, consul);
		ConsulLockBackend backend = ConfiguredValues.use("distributed-lock.consul", prefix,
				() -> new ConsulLockBackend(consul.url(), consul.aclToken(), http,
						new ConsulLockBackendOptions(prefix, timeout, consul.tokenOffset())));
		long attempts = 1 + consul.connectTimeout().dividedBy(timeout);
		StoreProbe.check(backend, consul.url().toString(), consul.failFast(), consul.connectTimeout(), attempts,
				ConsulLockBackendAutoConfiguration::unavailable);
		return backend;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(DistributedLockProperties properties, ConsulLockBackendProperties consul) {
		return () -> consul.url() + ", prefix '" + prefix(properties, consul) + "'";
	}

	private static String prefix(DistributedLockProperties properties, ConsulLockBackendProperties consul) {
		String keyPrefix = properties.keyPrefix();
		return keyPrefix.isEmpty() ? consul.prefix()
				: consul.prefix() + '/' + ConsulLockBackendOptions.escaped(keyPrefix);
	}

	private static StoreStartupException unavailable(String url, Throwable failure) {
		String check = "Check that the agent is running and its cluster has a leader, and that "
				+ "'distributed-lock.consul.url' is correct and uses 'https' if the agent requires TLS, with an SSL "
				+ "bundle in 'distributed-lock.consul.ssl-bundle' that trusts the agent's certificate.";
		if (StoreProbe.mentions(failure, "ACL")) {
			check = "Check 'distributed-lock.consul.acl-token'. Its policy needs 'write' for the key_prefix in "
					+ "'distributed-lock.consul.prefix'.";
		}
		return new StoreStartupException(
				"Cannot use Consul at " + url + " as the store for distributed locks." + System.lineSeparator()
						+ "Tried to write: " + failure.getMessage() + '.',
				check + StoreStartupException.wayOut("Consul", "consul"), failure);
	}

}
