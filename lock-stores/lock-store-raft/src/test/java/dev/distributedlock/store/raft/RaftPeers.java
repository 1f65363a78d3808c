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
package dev.distributedlock.store.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TlsMaterial;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * The location of a test's peers: on the loopback interface, each with a directory below
 * that of the build. Disks of the machine, not memory.
 *
 * @param addresses the peers, as in the options
 * @param folder has a directory for each
 */
record RaftPeers(List<String> addresses, Path folder) {

	static RaftPeers create(int count) {
		try {
			List<String> addresses = new ArrayList<>();
			IntStream.range(0, count)
				.forEach((number) -> addresses.add("n" + number + "=127.0.0.1:" + RedisServer.freePort()));
			return new RaftPeers(addresses, Files.createTempDirectory("raft-"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	RaftLockStoreOptions.Builder options(int number) {
		return RaftLockStoreOptions.builder("n" + number, this.addresses, this.folder.resolve("n" + number))
			.bindAddress("127.0.0.1")
			.volatileStorage(true)
			.responseTimeout(Duration.ofSeconds(30));
	}

	/** Returns the certificate of a client, and those that it trusts. */
	static RaftLockStoreOptions.Tls tls(TlsMaterial own, TlsMaterial... trusted) throws IOException {
		StringBuilder certificates = new StringBuilder();
		for (TlsMaterial each : trusted) {
			certificates.append(Files.readString(each.certificate()));
		}
		SslManagerBundle managers = SslBundle
			.of(new PemSslStoreBundle(
					PemSslStoreDetails.forCertificate(Files.readString(own.certificate()))
						.withPrivateKey(Files.readString(own.key())),
					PemSslStoreDetails.forCertificate(certificates.toString())))
			.getManagers();
		return new RaftLockStoreOptions.Tls(managers.getKeyManagers()[0], managers.getTrustManagers()[0]);
	}

	/** Opens an instance with another clock, and with snapshots after fewer entries. */
	RaftLockStore open(int number, InstantSource clock, long snapshotEntries) {
		RaftLockStoreOptions options = options(number).build();
		return new RaftLockStore(new RaftLog(options, clock, snapshotEntries), options.responseTimeout());
	}

	RaftLockStore open(int number) {
		return new RaftLockStore(options(number).build());
	}

}
