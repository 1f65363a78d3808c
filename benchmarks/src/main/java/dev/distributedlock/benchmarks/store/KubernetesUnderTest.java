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

package dev.distributedlock.benchmarks.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.KubernetesServer;

/**
 * A Kubernetes API server. It has no peer, so only {@code sizing} measures it.
 */
final class KubernetesUnderTest extends StoreUnderTest {

	private final KubernetesServer.Cluster cluster = closing(new KubernetesServer.Cluster());

	private final Path account = this.cluster.serviceAccount("benchmark", "locks", KubernetesServer.VERBS);

	@Override
	public String url() {
		return this.cluster.url();
	}

	@Override
	public List<String> peers() {
		return List.of();
	}

	@Override
	protected Lock open(String rival, String url) {
		throw new UnsupportedOperationException("Kubernetes has no peer");
	}

	@Override
	public OurApplication startApplication(String url) {
		return new OurApplication(Map.of("distributed-lock.store", "kubernetes", "distributed-lock.kubernetes.url", url,
				"distributed-lock.kubernetes.service-account-directory", this.account.toString()));
	}

	@Override
	protected LockStore openStore(String url) {
		throw new UnsupportedOperationException("Kubernetes is not compared with a peer");
	}

}
