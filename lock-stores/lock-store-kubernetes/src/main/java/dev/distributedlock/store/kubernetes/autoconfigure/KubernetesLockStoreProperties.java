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

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Kubernetes lock store. None of them is required inside
 * a pod.
 *
 * @param url address of the API server. Defaults to the one that Kubernetes passes to a
 * pod in KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT.
 * @param namespace namespace of the Leases. Defaults to the namespace of the pod.
 * @param token bearer token. Defaults to the token of the pod's service account.
 * @param tokenFile file that contains the bearer token. It is reread for each request.
 * @param sslBundle name of the SSL bundle with the trusted certificates and, optionally,
 * a client certificate. Defaults to the CA bundle of the pod's service account.
 * @param serviceAccountDirectory directory in which Kubernetes mounts the files 'token',
 * 'ca.crt' and 'namespace'
 * @param connectTimeout how long to wait for a response at startup
 * @param tokenOffset offset added to each fencing token, so that tokens keep increasing
 * after a migration from another store or cluster, or a restore from a snapshot
 * @param failFast whether the application fails to start if the API server cannot be
 * used. When disabled, locks work as soon as the API server is available.
 */
@ConfigurationProperties("distributed-lock.kubernetes")
record KubernetesLockStoreProperties(@Nullable String url, @Nullable String namespace, @Nullable String token,
		@Nullable String tokenFile, @Nullable String sslBundle,
		@DefaultValue("/var/run/secrets/kubernetes.io/serviceaccount") String serviceAccountDirectory,
		@DefaultValue("10s") Duration connectTimeout, long tokenOffset, @DefaultValue("true") boolean failFast) {

	/** Returns a file that Kubernetes mounts into a pod. */
	Path mounted(String name) {
		return Path.of(this.serviceAccountDirectory, name);
	}

	/** Omits the values because one of them is a secret. */
	@Override
	public String toString() {
		return "distributed-lock.kubernetes";
	}

}
