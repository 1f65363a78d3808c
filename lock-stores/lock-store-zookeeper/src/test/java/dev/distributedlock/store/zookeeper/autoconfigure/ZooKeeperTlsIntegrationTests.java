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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TlsMaterial;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests locks on a ZooKeeper server that requires TLS and a client certificate.
 */
class ZooKeeperTlsIntegrationTests {

	private final int port = RedisServer.freePort();

	private final ZooKeeperServerMain server = new ZooKeeperServerMain();

	private final Set<String> propertiesBefore = System.getProperties().stringPropertyNames();

	@BeforeEach
	void start(@TempDir Path folder) throws Exception {
		TlsMaterial material = TlsMaterial.shared();
		Properties settings = new Properties();
		settings.setProperty("dataDir", folder.resolve("data").toString());
		settings.setProperty("secureClientPort", Integer.toString(this.port));
		settings.setProperty("admin.enableServer", "false");
		// The server turns these into system properties.
		settings.setProperty("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
		settings.setProperty("ssl.keyStore.location", material.keyStore().toString());
		settings.setProperty("ssl.keyStore.password", "changeit");
		settings.setProperty("ssl.trustStore.location", material.certificate().toString());
		QuorumPeerConfig parsed = new QuorumPeerConfig();
		parsed.parseProperties(settings);
		ServerConfig configuration = new ServerConfig();
		configuration.readFrom(parsed);
		new Thread(() -> run(configuration), "zookeeper").start();
	}

	private void run(ServerConfig configuration) {
		try {
			this.server.runFromConfig(configuration);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (AdminServerException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@AfterEach
	void stop() {
		this.server.close();
		Set<String> added = new HashSet<>(System.getProperties().stringPropertyNames());
		added.removeAll(this.propertiesBefore);
		added.forEach(System::clearProperty);
	}

	@Test
	void certificatesComeFromTheSslBundle(@TempDir Path other) throws Exception {
		long before = files();
		runner(TlsMaterial.shared(), "20s").run((context) -> {
			assertThat(context).hasNotFailed();
			try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 1))) {
				assertThat(lease.isValid()).isTrue();
			}
			assertThat(files()).isGreaterThan(before);
		});
		assertThat(files()).isEqualTo(before);
		runner(TlsMaterial.create(other), "2s").run((context) -> assertThat(context).hasFailed());
	}

	private ApplicationContextRunner runner(TlsMaterial trusted, String connectTimeout) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class,
					ZooKeeperLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=zookeeper",
					"distributed-lock.zookeeper.connect-string=localhost:" + this.port,
					"distributed-lock.zookeeper.connect-timeout=" + connectTimeout,
					"distributed-lock.zookeeper.ssl-bundle=locks",
					"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + trusted.certificate(),
					"spring.ssl.bundle.pem.locks.keystore.certificate=file:" + trusted.certificate(),
					"spring.ssl.bundle.pem.locks.keystore.private-key=file:" + trusted.key());
	}

	private static long files() throws IOException {
		try (var files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
			return files.filter((file) -> file.getFileName().toString().startsWith("distributed-lock-")).count();
		}
	}

}
