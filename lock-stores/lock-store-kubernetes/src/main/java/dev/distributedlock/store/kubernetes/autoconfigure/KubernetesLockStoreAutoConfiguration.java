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
package dev.distributedlock.store.kubernetes.autoconfigure;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Objects;

import javax.net.ssl.SSLException;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.kubernetes.KubernetesLockStore;
import dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration for the Kubernetes lock store, enabled by
 * {@code distributed-lock.store=kubernetes}. The store is created when the registry
 * requests it at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, KubernetesLockStore.class })
@ConditionalOnLockStore("kubernetes")
@EnableConfigurationProperties({ DistributedLockProperties.class, KubernetesLockStoreProperties.class })
public final class KubernetesLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.store")
	@Lazy
	KubernetesLockStore distributedLockStore(ObjectProvider<SslBundles> bundles, DistributedLockProperties properties,
			KubernetesLockStoreProperties kubernetes, Environment environment) {
		ClusterAccess access = new ClusterAccess(kubernetes, environment);
		URI url = access.url();
		String namespace = access.namespace();
		Duration timeout = Objects.requireNonNullElse(properties.commandTimeout(),
				ConfiguredValues
					.use("distributed-lock.kubernetes.namespace", namespace,
							() -> KubernetesLockStoreOptions.defaults(namespace))
					.commandTimeout());
		HttpClient.Builder http = access.http(bundles::getObject);
		KubernetesLockStore store = ConfiguredValues.use("distributed-lock.kubernetes", namespace,
				() -> new KubernetesLockStore(url, access.token(), http, new KubernetesLockStoreOptions(namespace,
						properties.keyPrefix(), timeout, kubernetes.tokenOffset())));
		long attempts = 1 + kubernetes.connectTimeout().dividedBy(timeout);
		StoreProbe.check(store, url.toString(), kubernetes.failFast(), kubernetes.connectTimeout(), attempts,
				KubernetesLockStoreAutoConfiguration::unavailable);
		return store;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(DistributedLockProperties properties,
			KubernetesLockStoreProperties kubernetes, Environment environment) {
		ClusterAccess access = new ClusterAccess(kubernetes, environment);
		return () -> access.url() + ", namespace '" + access.namespace() + "', prefix '" + properties.keyPrefix() + "'";
	}

	private static StoreStartupException unavailable(String url, Throwable failure) {
		return new StoreStartupException(
				"Cannot use the Kubernetes API server at " + url + " as the store for distributed locks."
						+ System.lineSeparator() + failure.getMessage() + '.',
				action(failure) + StoreStartupException.wayOut("Kubernetes", "kubernetes"), failure);
	}

	private static String action(Throwable failure) {
		if (Causes.mention(failure, "lacks the verbs")) {
			return "Add these verbs to a Role in that namespace (apiGroups: [coordination.k8s.io], resources: [leases], "
					+ "without resourceNames), and bind it to the service account of the pod with a RoleBinding. "
					+ Guides.URL
					+ "reference/stores/kubernetes.md#permissions has both. Check that the pod sets 'serviceAccountName'.";
		}
		if (Causes.mention(failure, "for fencing tokens")) {
			return "Lower 'distributed-lock.kubernetes.token-offset' if it is set. Otherwise, choose another store "
					+ "in 'distributed-lock.store'. " + Guides.URL
					+ "reference/stores/kubernetes.md#resource-versions has the limits.";
		}
		if (Causes.find(failure, SSLException.class) != null) {
			return "Set 'distributed-lock.kubernetes.ssl-bundle' to an SSL bundle that trusts the CA of the cluster, "
					+ "and use a host in 'distributed-lock.kubernetes.url' that the server's certificate names.";
		}
		if (Causes.mention(failure, "with 401") || Causes.mention(failure, "system:anonymous")
				|| Causes.mention(failure, "token file") || Causes.mention(failure, "bearer token")) {
			return "The token is missing, has expired, or belongs to another cluster. In a pod, set "
					+ "'automountServiceAccountToken: true'. Otherwise, check 'distributed-lock.kubernetes.token' or "
					+ "'distributed-lock.kubernetes.token-file'.";
		}
		if (Causes.mention(failure, "with 403") || Causes.mention(failure, "namespaces \"")) {
			return "Check that the namespace ('distributed-lock.kubernetes.namespace') exists, and that its Roles, "
					+ "quotas and admission policies allow the application to create Leases.";
		}
		if (Causes.mention(failure, "Retry-After")) {
			return "Ask the cluster operators which FlowSchema applies to the service account.";
		}
		return "Check that the API server is running, that no NetworkPolicy blocks the connection to it, and that "
				+ "'distributed-lock.kubernetes.url' is its address, if it is set.";
	}

}
