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
package dev.distributedlock.store.consul.autoconfigure;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.store.consul.ConsulLockStore;
import dev.distributedlock.store.consul.ConsulLockStoreOptions;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration for the Consul lock store, enabled by
 * {@code distributed-lock.store=consul}. The store is created when the registry requests
 * it at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, ConsulLockStore.class })
@ConditionalOnLockStore("consul")
@EnableConfigurationProperties({ DistributedLockProperties.class, ConsulLockStoreProperties.class })
public final class ConsulLockStoreAutoConfiguration {

	private static final Pattern IMPORTED_AGENT = Pattern.compile("(?:optional:)?consul:([\\w.-]+:\\d+)");

	@Bean("dev.distributedlock.store")
	@Lazy
	ConsulLockStore distributedLockStore(ObjectProvider<SslBundles> bundles, DistributedLockProperties properties,
			ConsulLockStoreProperties consul, Environment environment) {
		requireUrlBesideSpringCloud(environment);
		HttpClient.Builder http = HttpClient.newBuilder();
		if (StringUtils.hasLength(consul.sslBundle())) {
			http.sslContext(bundles.getObject().getBundle(consul.sslBundle()).createSslContext());
		}
		ConsulLockStoreOptions options = options(properties, consul);
		ConsulLockStore store = ConfiguredValues.use("distributed-lock.consul", options.path(),
				() -> new ConsulLockStore(consul.url(), consul.aclToken(), http, options));
		long attempts = 1 + consul.connectTimeout().dividedBy(options.commandTimeout());
		StoreProbe.check(store, consul.url().toString(), consul.failFast(), consul.connectTimeout(), attempts,
				ConsulLockStoreAutoConfiguration::unavailable);
		return store;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(DistributedLockProperties properties, ConsulLockStoreProperties consul) {
		return () -> consul.url() + ", prefix '" + options(properties, consul).path() + "'";
	}

	/**
	 * The default agent may belong to a different cluster than the agent that Spring
	 * Cloud Consul uses.
	 */
	private static void requireUrlBesideSpringCloud(Environment environment) {
		Binder binder = Binder.get(environment);
		if (binder.bind("distributed-lock.consul.url", String.class).isBound()) {
			return;
		}
		String agent = binder.bind("spring.config.import", Bindable.listOf(String.class))
			.orElse(List.of())
			.stream()
			.map(IMPORTED_AGENT::matcher)
			.filter(Matcher::lookingAt)
			.map((location) -> location.group(1))
			.findFirst()
			.orElseGet(() -> environment.getProperty("spring.cloud.consul.host", "localhost") + ':'
					+ environment.getProperty("spring.cloud.consul.port", "8500"));
		if (!agent.equals("localhost:8500") && !agent.equals("127.0.0.1:8500")) {
			throw new StoreStartupException(
					"Distributed locks would be stored through the Consul agent at localhost:8500, which is the default, but "
							+ "Spring Cloud Consul uses the agent at " + agent + ".",
					"Set 'distributed-lock.consul.url' to the agent for locks, such as 'http://" + agent + "'.", null);
		}
	}

	private static ConsulLockStoreOptions options(DistributedLockProperties properties,
			ConsulLockStoreProperties consul) {
		Duration timeout = Objects.requireNonNullElse(properties.commandTimeout(),
				ConsulLockStoreOptions.defaults().commandTimeout());
		return ConfiguredValues.use("distributed-lock.consul", consul.prefix(),
				() -> new ConsulLockStoreOptions(consul.prefix(), properties.keyPrefix(), timeout,
						consul.tokenOffset()));
	}

	private static StoreStartupException unavailable(String url, Throwable failure) {
		String check = "Check that the agent is running and its cluster has a leader, and that "
				+ "'distributed-lock.consul.url' is correct and uses 'https' if the agent requires TLS, with an SSL "
				+ "bundle in 'distributed-lock.consul.ssl-bundle' that trusts the agent's certificate.";
		if (Causes.mention(failure, "ACL")) {
			check = "Check 'distributed-lock.consul.acl-token'. Its policy needs 'write' for the key_prefix in "
					+ "'distributed-lock.consul.prefix'.";
		}
		return new StoreStartupException(
				"Cannot use Consul at " + url + " as the store for distributed locks." + System.lineSeparator()
						+ "Tried to write: " + failure.getMessage() + '.',
				check + StoreStartupException.wayOut("Consul", "consul"), failure);
	}

}
