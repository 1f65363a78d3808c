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

/**
 * PgBouncer, Debian's package {@code pgbouncer}, in front of
 * {@link DatabaseServer#POSTGRESQL}. Passes a session on to the next client after each
 * transaction. For the database {@code statements}, it does so after each statement.
 */
public final class PgBouncerServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final PgBouncerServer SHARED = new PgBouncerServer();

	private PgBouncerServer() {
		super("pgbouncer", "pgbouncer");
	}

	@Override
	protected String startLocal() throws IOException {
		DatabaseServer.POSTGRESQL.assumePresent();
		URI database = URI.create(DatabaseServer.POSTGRESQL.url().substring("jdbc:".length()));
		int port = RedisServer.freePort();
		// The user of the server may have no access to other folders.
		GuardedProcess process = new GuardedProcess(Path.of("/tmp"), toString());
		Path users = Files.writeString(process.folder().resolve("users"), "\"postgres\" \"\"\n");
		Path settings = Files.writeString(process.folder().resolve("settings"), """
				[databases]
				* = host=%1$s port=%2$s
				statements = host=%1$s port=%2$s dbname=postgres pool_mode=statement
				[pgbouncer]
				listen_addr = 127.0.0.1
				listen_port = %3$s
				unix_socket_dir =
				auth_type = trust
				auth_file = %4$s
				ignore_startup_parameters = extra_float_digits
				pool_mode = transaction
				default_pool_size = 5
				""".formatted(database.getHost(), database.getPort(), port, users));
		List<String> command = new ArrayList<>(List.of(program().toString(), settings.toString()));
		if (DatabaseServer.isRoot()) {
			// It refuses to run as root.
			DatabaseServer.run(List.of("chown", "-R", DatabaseServer.NOBODY, process.folder().toString()));
			command.addAll(0, DatabaseServer.AS_NOBODY);
		}
		process.start(command);
		return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
	}

	@Override
	protected void awaitResponse(String address) {
		DatabaseServer.POSTGRESQL.awaitResponse(address);
	}

	@Override
	protected String remedy() {
		return "no pgbouncer. apt-get install --no-install-recommends pgbouncer";
	}

}
