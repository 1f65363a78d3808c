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
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The Kubernetes API server on etcd, with TLS, RBAC and service accounts, from
 * conda-forge's package {@code kubernetes-server}. There are no nodes and no controllers.
 * Tests create accounts and roles, so an address cannot replace the program.
 */
public final class KubernetesServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final KubernetesServer SHARED = new KubernetesServer();

	/** The verbs that the store needs. */
	public static final List<String> VERBS = List.of("get", "list", "watch", "create", "update", "delete");

	private @Nullable Cluster cluster;

	private KubernetesServer() {
		super("kubernetes", "kube-apiserver");
	}

	/**
	 * Returns the shared cluster, and starts it on the first call. Skips the test if the
	 * programs are not installed.
	 * @return the cluster, which the test must not close
	 */
	public synchronized Cluster cluster() {
		if (this.cluster == null) {
			this.cluster = new Cluster();
		}
		return this.cluster;
	}

	@Override
	protected String startLocal() {
		return cluster().url();
	}

	@Override
	protected void awaitResponse(String address) {
		cluster().awaitReady();
	}

	@Override
	protected String remedy() {
		return "no kube-apiserver. With micromamba on the path, it is fetched from conda-forge";
	}

	/**
	 * One API server, which can be killed, and its etcd.
	 */
	public static final class Cluster implements AutoCloseable {

		/** The namespace whose service accounts appear in {@link #requests}. */
		public static final String AUDITED = "audited";

		private static final String AUDIT_POLICY = """
				apiVersion: audit.k8s.io/v1
				kind: Policy
				omitStages: [RequestReceived]
				rules:
				- level: Metadata
				  userGroups: ["system:serviceaccounts:audited"]
				  resources: [{group: coordination.k8s.io}]
				""";

		private static final Duration PATIENCE = Duration.ofMinutes(3);

		private final String adminToken = UUID.randomUUID().toString();

		private final int port;

		private final EtcdServer.Cluster etcd;

		private final GuardedProcess process;

		private final TlsMaterial tls;

		private final HttpClient http;

		/** Starts a cluster and waits until it is ready. */
		public Cluster() {
			SHARED.assumeInstalled();
			this.etcd = new EtcdServer.Cluster(1);
			this.process = new GuardedProcess("kubernetes");
			try {
				this.tls = TlsMaterial.create(this.process.folder(), "dns:localhost,ip:127.0.0.1,ip:::1");
				this.http = HttpClient.newBuilder()
					.version(HttpClient.Version.HTTP_1_1)
					.sslContext(TlsMaterial.trusting(this.tls.certificate()))
					.build();
				advanceRevision();
				Files.writeString(file("tokens.csv"), this.adminToken + ",admin,1,system:masters\n");
				Files.writeString(file("audit.yaml"), AUDIT_POLICY);
			}
			catch (IOException | GeneralSecurityException | InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
			this.port = RedisServer.freePort();
			start();
		}

		/** Makes the resourceVersion 1 too old for a watch, as in any real cluster. */
		private void advanceRevision() throws IOException, InterruptedException {
			HttpRequest put = HttpRequest.newBuilder(URI.create(this.etcd.urls().get(0) + "/v3/kv/put"))
				.POST(BodyPublishers.ofString("{\"key\":\"eA==\"}"))
				.build();
			for (int i = 0; i < 3; i++) {
				assertThat(this.http.send(put, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
			}
		}

		/** Starts the API server after {@link #kill()}, and waits until it is ready. */
		public void start() {
			this.process.start(List.of("/usr/bin/env", "-i", SHARED.program().toString(),
					"--etcd-servers=" + this.etcd.urls().get(0), "--bind-address=127.0.0.1",
					"--secure-port=" + this.port, "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
					"--service-cluster-ip-range=127.0.9.0/24", "--tls-cert-file=" + this.tls.certificate(),
					"--tls-private-key-file=" + this.tls.key(), "--authorization-mode=RBAC",
					"--token-auth-file=" + file("tokens.csv"), "--service-account-issuer=https://test.invalid",
					"--service-account-key-file=" + this.tls.certificate(),
					"--service-account-signing-key-file=" + this.tls.key(), "--audit-policy-file=" + file("audit.yaml"),
					"--audit-log-path=" + file("audit.log")));
			awaitReady();
		}

		private void awaitReady() {
			Awaitility.await("the API server is ready, see " + file("log"))
				.atMost(PATIENCE)
				.ignoreExceptions()
				.until(() -> call("GET", "/readyz", "").statusCode() == 200);
		}

		private Path file(String name) {
			return this.process.folder().resolve(name);
		}

		/**
		 * Returns the address of the API server.
		 * @return the address, with {@code https}
		 */
		public String url() {
			return "https://127.0.0.1:" + this.port;
		}

		/**
		 * Returns the port of the API server.
		 * @return the port on 127.0.0.1
		 */
		public int port() {
			return this.port;
		}

		/**
		 * Returns the key and the certificate of the API server.
		 * @return the files
		 */
		public TlsMaterial tls() {
			return this.tls;
		}

		/**
		 * Creates a service account with a Role for Leases, and the files that Kubernetes
		 * mounts into its pods.
		 * @param namespace its namespace, which is created if it does not exist
		 * @param name its name, which must be new
		 * @param verbs the verbs of its Role
		 * @return a folder with {@code token}, {@code ca.crt} and {@code namespace}
		 */
		public Path serviceAccount(String namespace, String name, List<String> verbs) {
			call("POST", "/api/v1/namespaces", "{'metadata':{'name':'" + namespace + "'}}");
			String accounts = "/api/v1/namespaces/" + namespace + "/serviceaccounts";
			String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace;
			String metadata = "{'metadata':{'name':'" + name + "'}";
			create(accounts, metadata + '}');
			create(rbac + "/roles",
					metadata + ",'rules':[{'apiGroups':['coordination.k8s.io'],'resources':['leases'],'verbs':["
							+ verbs.stream().map((verb) -> "'" + verb + "'").collect(Collectors.joining(",")) + "]}]}");
			create(rbac + "/rolebindings",
					metadata + ",'roleRef':{'kind':'Role','name':'" + name
							+ "'},'subjects':[{'kind':'ServiceAccount','namespace':'" + namespace + "','name':'" + name
							+ "'}]}");
			// The authorizer reads roles from a cache.
			String review = "{'spec':{'user':'system:serviceaccount:" + namespace + ':' + name
					+ "','resourceAttributes':{'group':'coordination.k8s.io','resource':'leases','namespace':'"
					+ namespace + "','verb':'" + verbs.get(0) + "'}}}";
			Awaitility.await("the role applies")
				.atMost(PATIENCE)
				.pollInterval(LOOK)
				.until(() -> create("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
					.matches("(?s).*\"allowed\": ?true.*"));
			try {
				Path folder = Files.createDirectory(file(namespace + '.' + name));
				Files.copy(this.tls.certificate(), folder.resolve("ca.crt"));
				Files.writeString(folder.resolve("namespace"), namespace);
				Files.writeString(folder.resolve("token"),
						field(create(accounts + '/' + name + "/token", "{'spec':{}}"), "token"));
				return folder;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		/**
		 * Creates an object as an administrator, and asserts that this succeeds.
		 * @param path the path of its collection
		 * @param json the object, with {@code '} in place of {@code "}
		 * @return the body of the response
		 */
		public String create(String path, String json) {
			HttpResponse<String> response = call("POST", path, json);
			assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
			return response.body();
		}

		/**
		 * Sends a request as an administrator.
		 * @param method the HTTP method; {@code PATCH} is a merge patch
		 * @param path the path with its query
		 * @param json the body, with {@code '} in place of {@code "}
		 * @param headers names and values of further headers
		 * @return the response
		 */
		public HttpResponse<String> call(String method, String path, String json, String... headers) {
			HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url() + path))
				.timeout(Duration.ofSeconds(60))
				.header("Authorization", "Bearer " + this.adminToken)
				.header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
				.method(method, BodyPublishers.ofString(json.replace('\'', '"')));
			for (int i = 0; i < headers.length; i += 2) {
				request.setHeader(headers[i], headers[i + 1]);
			}
			try {
				return this.http.send(request.build(), BodyHandlers.ofString());
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException(ex);
			}
		}

		/**
		 * Returns the requests for Leases from the audit log of the API server.
		 * @param account the name of a service account in {@link #AUDITED}
		 * @return the verb and the status of each, such as {@code update 409}
		 */
		public List<String> requests(String account) {
			try {
				String log = Files.readString(file("audit.log"));
				// The last line may be incomplete, and a watch is logged again at its
				// end.
				return log.substring(0, log.lastIndexOf('\n') + 1)
					.lines()
					.filter((line) -> line.contains("\"system:serviceaccount:" + AUDITED + ':' + account + '"'))
					.filter((line) -> !field(line, "verb").equals("watch")
							|| field(line, "stage").equals("ResponseStarted"))
					.map((line) -> field(line, "verb") + ' ' + field(line, "code"))
					.toList();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		private static String field(String json, String name) {
			Matcher field = Pattern.compile('"' + name + "\": ?\"?([^\",}]+)").matcher(json);
			assertThat(field.find()).as("the field %s", name).isTrue();
			return field.group(1);
		}

		/**
		 * Sends a signal to the API server.
		 * @param signal such as {@code -STOP}
		 */
		public void signal(String signal) {
			this.process.signal(signal);
		}

		/**
		 * Continues at a higher {@code resourceVersion}. All objects are kept.
		 * @param version the version from which the cluster counts
		 */
		public void jumpTo(long version) {
			this.etcd.jumpTo(version);
			String namespace = "{'metadata':{'generateName':'jump-'}}";
			Awaitility.await("the API server writes at the version " + version)
				.atMost(PATIENCE)
				.ignoreExceptions()
				.until(() -> Long
					.parseLong(field(create("/api/v1/namespaces", namespace), "resourceVersion")) >= version);
		}

		/** Kills the API server. Its etcd continues. */
		public void kill() {
			this.process.kill();
		}

		@Override
		public void close() {
			this.process.kill();
			this.process.close();
			this.etcd.close();
		}

	}

}
