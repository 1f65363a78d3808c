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
package dev.distributedlock.store.zookeeper.autoconfigure;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.util.StringUtils;

/**
 * The certificates of an SSL bundle in temporary files, which only this user can read.
 * ZooKeeper's client reads them from files, again for each connection.
 */
final class SslBundleFiles {

	private final String password = UUID.randomUUID().toString();

	/** The content of each file, by the property that names it. */
	private final Map<String, byte[]> contents = new ConcurrentHashMap<>();

	private final ZKClientConfig configuration = new Configuration(this.contents);

	private SslBundleFiles() {
	}

	static SslBundleFiles write(SslBundle bundle) {
		SslBundleFiles created = new SslBundleFiles();
		try {
			created.add(bundle);
			return created;
		}
		catch (IOException | GeneralSecurityException ex) {
			created.delete();
			throw new IllegalStateException("The SSL bundle in 'distributed-lock.zookeeper.ssl-bundle' cannot be used",
					ex);
		}
	}

	private void add(SslBundle bundle) throws IOException, GeneralSecurityException {
		this.configuration.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
		this.configuration.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
				"org.apache.zookeeper.ClientCnxnSocketNetty");
		KeyStore trusted = bundle.getStores().getTrustStore();
		if (trusted == null) {
			throw new GeneralSecurityException("It has no trusted certificates");
		}
		add("trustStore", trusted, null);
		KeyStore own = bundle.getStores().getKeyStore();
		if (own != null) {
			String keyPassword = bundle.getKey().getPassword();
			add("keyStore", own, (keyPassword != null) ? keyPassword : bundle.getStores().getKeyStorePassword());
		}
		SslOptions options = bundle.getOptions();
		if (options.getEnabledProtocols() != null) {
			this.configuration.setProperty("zookeeper.ssl.enabledProtocols",
					StringUtils.arrayToCommaDelimitedString(options.getEnabledProtocols()));
		}
		if (options.getCiphers() != null) {
			this.configuration.setProperty("zookeeper.ssl.ciphersuites",
					StringUtils.arrayToCommaDelimitedString(options.getCiphers()));
		}
	}

	private void add(String name, KeyStore source, @Nullable String keyPassword)
			throws IOException, GeneralSecurityException {
		KeyStore copy = KeyStore.getInstance("PKCS12");
		copy.load(null, null);
		for (String alias : Collections.list(source.aliases())) {
			if (source.isKeyEntry(alias)) {
				Key key = source.getKey(alias, (keyPassword != null) ? keyPassword.toCharArray() : null);
				copy.setKeyEntry(alias, key, this.password.toCharArray(), source.getCertificateChain(alias));
			}
			else {
				copy.setCertificateEntry(alias, source.getCertificate(alias));
			}
		}
		ByteArrayOutputStream content = new ByteArrayOutputStream();
		copy.store(content, this.password.toCharArray());
		String location = "zookeeper.ssl." + name + ".location";
		this.configuration.setProperty(location, write(content.toByteArray()));
		this.contents.put(location, content.toByteArray());
		this.configuration.setProperty("zookeeper.ssl." + name + ".password", this.password);
		this.configuration.setProperty("zookeeper.ssl." + name + ".type", "PKCS12");
	}

	private static String write(byte[] content) throws IOException {
		return Files.write(Files.createTempFile("distributed-lock-", ".p12"), content).toString();
	}

	/** Returns the configuration of a client that uses these files. */
	ZKClientConfig configuration() {
		return this.configuration;
	}

	/** Deletes the files, after which no new connection is possible. */
	void delete() {
		List<String> locations = List.copyOf(this.contents.keySet());
		this.contents.clear();
		try {
			for (String location : locations) {
				Files.deleteIfExists(Path.of(this.configuration.getProperty(location)));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Recreates a file if it has been deleted. Many systems delete temporary files that
	 * were not used for days.
	 */
	private static final class Configuration extends ZKClientConfig {

		private final Map<String, byte[]> contents;

		private Configuration(Map<String, byte[]> contents) {
			this.contents = contents;
		}

		@Override
		public String getProperty(String key) {
			String value = super.getProperty(key);
			byte[] content = this.contents.get(key);
			if (content == null || value == null || Files.exists(Path.of(value))) {
				return value;
			}
			try {
				setProperty(key, write(content));
				return super.getProperty(key);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		public String getProperty(String key, String defaultValue) {
			return Objects.requireNonNullElse(getProperty(key), defaultValue);
		}

	}

}
