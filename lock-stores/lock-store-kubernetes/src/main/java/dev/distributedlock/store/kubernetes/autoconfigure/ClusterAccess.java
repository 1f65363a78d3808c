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

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.store.StoreStartupException;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * How the application reaches its API server: through the configured properties, falling
 * back to the pod's in-cluster configuration.
 */
final class ClusterAccess {

	private final KubernetesLockStoreProperties properties;

	private final Environment environment;

	/**
	 * Creates an instance.
	 * @param properties the properties
	 * @param environment provides the pod's environment variables
	 */
	ClusterAccess(KubernetesLockStoreProperties properties, Environment environment) {
		this.properties = properties;
		this.environment = environment;
	}

	URI url() {
		try {
			return new URI(StringUtils.hasText(this.properties.url()) ? this.properties.url().strip() : urlInPod());
		}
		catch (URISyntaxException ex) {
			// Omits the cause, because the address may contain a password.
			throw new StoreStartupException("The address of the Kubernetes API server is not a valid URL.",
					"Set 'distributed-lock.kubernetes.url' to an address like https://host:6443.", null);
		}
	}

	private String urlInPod() {
		String host = this.environment.getProperty("KUBERNETES_SERVICE_HOST");
		if (!StringUtils.hasText(host)) {
			throw new StoreStartupException(
					"Distributed locks are stored in Kubernetes, but the application does not run in a pod: "
							+ "KUBERNETES_SERVICE_HOST is not set.",
					"Outside a cluster, set 'distributed-lock.kubernetes.url' and 'distributed-lock.kubernetes.namespace'. "
							+ "With 'kubectl proxy', the URL is http://127.0.0.1:8001. For tests and local development, "
							+ "you can also set 'distributed-lock.store' to 'in-memory'.",
					null);
		}
		boolean ipv6 = host.contains(":") && !host.startsWith("[");
		return "https://" + (ipv6 ? '[' + host + ']' : host) + ':'
				+ this.environment.getProperty("KUBERNETES_SERVICE_PORT", "443");
	}

	/**
	 * There is no fallback: instances in different namespaces would not see each other.
	 */
	String namespace() {
		if (StringUtils.hasText(this.properties.namespace())) {
			return this.properties.namespace();
		}
		Path file = this.properties.mounted("namespace");
		try {
			return Files.readString(file).strip();
		}
		catch (IOException ex) {
			throw notMounted(file, "namespace", ex);
		}
	}

	Supplier<String> token() {
		String token = this.properties.token();
		String file = this.properties.tokenFile();
		if (StringUtils.hasText(token) && StringUtils.hasText(file)) {
			throw new StoreStartupException(
					"Both 'distributed-lock.kubernetes.token' and 'distributed-lock.kubernetes.token-file' are set.",
					"Remove one of them.", null);
		}
		if (StringUtils.hasText(token)) {
			return () -> token;
		}
		if (StringUtils.hasText(file)) {
			// Omits the path, in case the property was set to the token itself.
			return () -> readToken(Path.of(file), "in 'distributed-lock.kubernetes.token-file'");
		}
		Path mounted = this.properties.mounted("token");
		return usesServiceAccount() ? () -> readToken(mounted, mounted.toString()) : () -> "";
	}

	/** The kubelet replaces the file before the token expires, so it is not cached. */
	private static String readToken(Path file, String description) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw LockStoreException
				.retryable("The token file " + description + " cannot be read (" + ex.getClass().getSimpleName() + ')');
		}
	}

	HttpClient.Builder http(Supplier<SslBundles> bundles) {
		HttpClient.Builder http = HttpClient.newBuilder();
		if (!StringUtils.hasText(this.properties.url())) {
			// A proxy for the internet (https.proxyHost) cannot reach a cluster IP.
			http.proxy(HttpClient.Builder.NO_PROXY);
		}
		if (StringUtils.hasText(this.properties.sslBundle())) {
			return http.sslContext(bundles.get().getBundle(this.properties.sslBundle()).createSslContext());
		}
		return usesServiceAccount() ? http.sslContext(trusting(this.properties.mounted("ca.crt"))) : http;
	}

	/**
	 * A configured address may belong to another cluster. It receives the pod's token
	 * only if its certificate is verified against the CA of the pod's own cluster.
	 */
	private boolean usesServiceAccount() {
		if (!StringUtils.hasText(this.properties.url())) {
			return true;
		}
		boolean ownCredentials = StringUtils.hasText(this.properties.token())
				|| StringUtils.hasText(this.properties.tokenFile()) || StringUtils.hasText(this.properties.sslBundle());
		return !ownCredentials && "https".equals(url().getScheme()) && Files.exists(this.properties.mounted("ca.crt"));
	}

	/** The file has several certificates while the CA of the cluster is rotated. */
	private static SSLContext trusting(Path file) {
		try (InputStream pem = Files.newInputStream(file)) {
			KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
			trusted.load(null, null);
			for (Certificate certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
				trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
			}
			return SslBundle.of(SslStoreBundle.of(null, null, trusted)).createSslContext();
		}
		catch (IOException | GeneralSecurityException ex) {
			throw notMounted(file, "ssl-bundle", ex);
		}
	}

	private static StoreStartupException notMounted(Path file, String property, Exception cause) {
		return new StoreStartupException(
				"Distributed locks are stored in Kubernetes, but the file " + file
						+ " of the service account cannot be read (" + cause.getClass().getSimpleName() + ").",
				"In a pod, set 'automountServiceAccountToken: true'. Otherwise, set 'distributed-lock.kubernetes."
						+ property + "'.",
				cause);
	}

}
