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
package dev.distributedlock.store.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;

import dev.distributedlock.testsupport.TlsMaterial;

/**
 * Connects as a service account.
 *
 * @param folder the files of the account, as in a pod
 */
record Account(Path folder) {

	static final Duration PATIENCE = Duration.ofSeconds(60);

	ApiServer server(int port, Duration timeout) {
		return new ApiServer(url(port), () -> read("token"), http(), timeout);
	}

	Leases leases(String prefix) {
		return new Leases(read("namespace"), prefix);
	}

	KubernetesRecords records(int port, String prefix) {
		return new KubernetesRecords(server(port, PATIENCE), leases(prefix));
	}

	KubernetesLockStore store(int port, String prefix, Duration timeout) {
		return new KubernetesLockStore(url(port), () -> read("token"), http(),
				new KubernetesLockStoreOptions(read("namespace"), prefix, timeout, 0));
	}

	private static URI url(int port) {
		return URI.create("https://127.0.0.1:" + port);
	}

	private HttpClient.Builder http() {
		try {
			return HttpClient.newBuilder().sslContext(TlsMaterial.trusting(this.folder.resolve("ca.crt")));
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private String read(String name) {
		try {
			return Files.readString(this.folder.resolve(name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
