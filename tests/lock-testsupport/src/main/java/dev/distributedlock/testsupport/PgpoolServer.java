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
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Pgpool-II, Debian's package {@code pgpool2}, in front of its own PostgreSQL primary and
 * a streaming replica. All queries that it can balance go to the replica.
 */
public final class PgpoolServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final PgpoolServer SHARED = new PgpoolServer();

	private @Nullable String replica;

	private PgpoolServer() {
		super("pgpool", "pgpool");
	}

	/**
	 * Returns the address of the replica itself.
	 * @return a JDBC URL
	 */
	public synchronized String replicaUrl() {
		return Objects.requireNonNull(this.replica, "assumePresent() was not called");
	}

	@Override
	protected String startLocal() throws IOException {
		DatabaseServer primary = DatabaseServer.POSTGRESQL.another();
		int primaryPort = URI.create(primary.url().substring("jdbc:".length())).getPort();
		int replicaPort = startReplica(primary.program(), primaryPort);
		this.replica = url(replicaPort);
		awaitResponse(this.replica);
		int port = RedisServer.freePort();
		// The path of a Unix socket must be short.
		GuardedProcess process = new GuardedProcess(Path.of("/tmp"), toString());
		Path folder = process.folder();
		Path settings = Files.writeString(folder.resolve("settings"), """
				backend_clustering_mode = 'streaming_replication'
				listen_addresses = '127.0.0.1'
				port = %s
				backend_hostname0 = '127.0.0.1'
				backend_port0 = %s
				backend_weight0 = 0
				backend_hostname1 = '127.0.0.1'
				backend_port1 = %s
				backend_weight1 = 1
				sr_check_user = 'postgres'
				failover_on_backend_error = off
				pool_passwd = ''
				pcp_listen_addresses = ''
				pcp_socket_dir = '%4$s'
				socket_dir = '%4$s'
				logdir = '%4$s'
				pid_file_name = '%4$s/pgpool.pid'
				""".formatted(port, primaryPort, replicaPort, folder));
		process.start(List.of(program().toString(), "--dont-detach", "--config-file=" + settings,
				"--pcp-file=" + Files.createFile(folder.resolve("administrators"))));
		return url(port);
	}

	private static int startReplica(Path postgres, int primaryPort) throws IOException {
		GuardedProcess process = new GuardedProcess(Path.of("/tmp"), "replica");
		String data = process.folder().resolve("data").toString();
		if (DatabaseServer.isRoot()) {
			DatabaseServer.run(List.of("chown", DatabaseServer.NOBODY, process.folder().toString()));
		}
		DatabaseServer.run(unprivileged(postgres.resolveSibling("pg_basebackup").toString(), "--pgdata=" + data,
				"--host=127.0.0.1", "--port=" + primaryPort, "--username=postgres", "--write-recovery-conf",
				"--checkpoint=fast", "--no-sync"));
		int port = RedisServer.freePort();
		// A replica must allow as many connections as its primary.
		process.start(unprivileged(postgres.toString(), "-D", data, "-p", Integer.toString(port), "-h", "127.0.0.1",
				"-k", data, "-c", "fsync=off", "-c", "max_connections=400"));
		return port;
	}

	private static List<String> unprivileged(String... command) {
		List<String> all = new ArrayList<>(DatabaseServer.isRoot() ? DatabaseServer.AS_NOBODY : List.of());
		all.addAll(List.of(command));
		return all;
	}

	private static String url(int port) {
		return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
	}

	@Override
	protected void awaitResponse(String address) {
		DatabaseServer.POSTGRESQL.awaitResponse(address);
	}

	@Override
	protected String remedy() {
		return "no pgpool. apt-get install --no-install-recommends pgpool2";
	}

}
