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
package dev.distributedlock.testsupport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;

/**
 * A key and its certificate for the loopback interface, which nobody trusts by default.
 *
 * @param certificate the certificate in PEM
 * @param key the key in PEM
 * @param keyStore both in PKCS12, with the password {@code changeit}
 */
public record TlsMaterial(Path certificate, Path key, Path keyStore) {

	private static final String PASSWORD = "changeit";

	private static final String ALIAS = "test";

	private static @Nullable TlsMaterial shared;

	/**
	 * Returns the key and the certificate that the tests of this JVM share, because
	 * {@code keytool} starts a JVM for each.
	 * @return the files
	 */
	public static synchronized TlsMaterial shared() throws Exception {
		if (shared == null) {
			shared = create(Files.createTempDirectory("tls-"));
		}
		return shared;
	}

	/**
	 * Creates another key and its certificate.
	 * @param folder the directory for the files
	 * @return the files
	 */
	public static TlsMaterial create(Path folder) throws IOException, GeneralSecurityException, InterruptedException {
		return create(folder, "dns:localhost,ip:127.0.0.1");
	}

	/**
	 * Creates another key and its certificate.
	 * @param folder the directory for the files
	 * @param names the hosts that the certificate names, as in {@code dns:localhost}
	 * @return the files
	 */
	public static TlsMaterial create(Path folder, String names)
			throws IOException, GeneralSecurityException, InterruptedException {
		Path store = folder.resolve("keys.p12");
		Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
				"-genkeypair", "-alias", ALIAS, "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "san=" + names,
				"-storetype", "PKCS12", "-storepass", PASSWORD, "-keystore", store.toString())
			.redirectErrorStream(true)
			.start();
		String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (keytool.waitFor() != 0) {
			throw new IllegalStateException("keytool failed: " + output);
		}
		KeyStore keys = load(store);
		byte[] certificate = keys.getCertificate(ALIAS).getEncoded();
		byte[] key = keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded();
		return new TlsMaterial(write(folder.resolve("certificate.pem"), "CERTIFICATE", certificate),
				write(folder.resolve("key.pem"), "PRIVATE KEY", key), store.toAbsolutePath());
	}

	/**
	 * Returns the context of a server in this JVM.
	 * @return the context, which presents the certificate
	 */
	public SSLContext serverContext() throws IOException, GeneralSecurityException {
		KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		managers.init(load(this.keyStore), PASSWORD.toCharArray());
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(managers.getKeyManagers(), null, null);
		return context;
	}

	/**
	 * Returns the context of a client.
	 * @param certificate the only certificate that it trusts, in PEM
	 * @return the context
	 */
	public static SSLContext trusting(Path certificate) throws IOException, GeneralSecurityException {
		KeyStore trusted = KeyStore.getInstance("PKCS12");
		trusted.load(null, null);
		try (InputStream in = Files.newInputStream(certificate)) {
			trusted.setCertificateEntry(ALIAS, CertificateFactory.getInstance("X.509").generateCertificate(in));
		}
		TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		managers.init(trusted);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(null, managers.getTrustManagers(), null);
		return context;
	}

	private static KeyStore load(Path store) throws IOException, GeneralSecurityException {
		KeyStore keys = KeyStore.getInstance("PKCS12");
		try (InputStream in = Files.newInputStream(store)) {
			keys.load(in, PASSWORD.toCharArray());
		}
		return keys;
	}

	private static Path write(Path file, String type, byte[] content) throws IOException {
		String body = Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(content);
		String text = "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
		return Files.write(file, text.getBytes(StandardCharsets.US_ASCII)).toAbsolutePath();
	}

}
