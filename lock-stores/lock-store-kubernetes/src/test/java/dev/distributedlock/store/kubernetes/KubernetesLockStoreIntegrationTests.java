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

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.testsupport.KubernetesServer;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RecordLayoutContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the store contract tests as a service account with the Role from the guide.
 */
@SuppressWarnings("NullAway.Init")
class KubernetesLockStoreIntegrationTests extends RecordStoreContract implements RecordLayoutContract {

	private static final Pattern FIELD = Pattern.compile("\"([^\"]*)\":\"([^\"]*)\"");

	private static int port;

	private static Account account;

	private final String prefix = "t-" + UUID.randomUUID();

	@BeforeAll
	static void createAccount() {
		KubernetesServer.Cluster cluster = KubernetesServer.SHARED.cluster();
		port = cluster.port();
		account = new Account(cluster.serviceAccount("contract", "app", KubernetesServer.VERBS));
	}

	/** Thousands of renewals are as many requests, which share one timeout. */
	@Override
	public Duration awaitTimeout() {
		return Duration.ofMinutes(5);
	}

	@Override
	protected RecordStore open(int instance) {
		return new KubernetesRecords(account.server(port, awaitTimeout()), account.leases(this.prefix));
	}

	@Override
	protected LossyConnection<RecordStore> openLossy() {
		TcpProxy proxy = new TcpProxy(port);
		return proxy.lossy(account.records(proxy.port(), this.prefix), proxy::cut);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		return network.connect(lockStoreOn(account.records(network.route(port), this.prefix)));
	}

	@Override
	protected RecordStore openUnreachable() {
		return account.records(1, this.prefix);
	}

	/** {@link LeasesIntegrationTests#nameOfALeaseNeverChanges} pins the name. */
	@Override
	public Map<String, String> sample() {
		return Map.of("labels distributedlock.dev/prefix", this.prefix, "labels distributedlock.dev/name", "",
				"annotations distributedlock.dev/name", "", "annotations distributedlock.dev/encoded-key",
				"b3JkZXJzOsOkLzE=", "annotations distributedlock.dev/record", "a value",
				"annotations distributedlock.dev/previous-version", "0");
	}

	@Override
	public String sampleName() {
		return "kubernetes";
	}

	@Override
	public Map<String, String> readFromServer() {
		String lease = KubernetesServer.SHARED.cluster()
			.call("GET", account.leases(this.prefix).path(SAMPLE_KEY), "")
			.body();
		Map<String, String> fields = new HashMap<>();
		for (String part : List.of("labels", "annotations")) {
			Matcher object = Pattern.compile('"' + part + "\":\\{([^}]*)}").matcher(lease);
			FIELD.matcher(object.find() ? object.group(1) : "")
				.results()
				.forEach((field) -> fields.put(part + ' ' + field.group(1), field.group(2)));
		}
		return fields;
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		Leases leases = account.leases(this.prefix);
		Map<String, Map<String, String>> parts = new HashMap<>();
		sample.forEach((name, value) -> parts.computeIfAbsent(name.split(" ", -1)[0], (part) -> new HashMap<>())
			.put(name.split(" ", -1)[1], name.endsWith("/prefix") ? this.prefix : value.replace("\\n", "\n")));
		Map<String, Object> metadata = new HashMap<>(parts);
		metadata.put("name", leases.name(SAMPLE_KEY));
		KubernetesServer.SHARED.cluster().create(leases.path(), Json.write(Map.of("metadata", metadata)));
	}

	/** Its 7 000 writes take as long as all other tests together. */
	@Test
	@Tag("proof")
	@Override
	public void everyLockOfALargeBatchIsRenewed() {
		super.everyLockOfALargeBatchIsRenewed();
	}

}
