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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * A real database server. An installed server runs on the loopback interface with an
 * empty data directory of its own.
 */
public abstract class DatabaseServer extends TestServer {

	/** PostgreSQL, Debian's package {@code postgresql}. */
	public static final DatabaseServer POSTGRESQL = new PostgreSql();

	/** MariaDB, Debian's packages {@code mariadb-server-core mariadb-client-core}. */
	public static final DatabaseServer MARIADB = new MariaDb();

	/** MySQL, which {@code .ci/servers mysql} fetches. */
	public static final DatabaseServer MYSQL = new MySql();

	/** SQL Server at an address or in a container. */
	public static final DatabaseServer SQLSERVER = new Elsewhere("sqlserver",
			"jdbc:sqlserver://host;databaseName=test;user=u;password=p");

	/** Oracle at an address or in a container. */
	public static final DatabaseServer ORACLE = new Elsewhere("oracle", "jdbc:oracle:thin:u/p@//host/service");

	/** PostgreSQL does not run as root. The user nobody exists on every machine. */
	static final String NOBODY = "65534";

	static final List<String> AS_NOBODY = List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY,
			"--clear-groups");

	private static final long START_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(3);

	private final String user;

	private final String packages;

	private @Nullable GuardedProcess process;

	private List<String> command = List.of();

	private Duration commitDelay = Duration.ZERO;

	DatabaseServer(String kind, String user, String packages, String... programs) {
		super(kind, programs);
		this.user = user;
		this.packages = packages;
	}

	/**
	 * Returns the user. The user has no password, unless the address of an external
	 * server contains one.
	 * @return the name, empty if the address contains it
	 */
	public String user() {
		String given = setting("user");
		return (given != null) ? given : this.user;
	}

	/**
	 * Starts a further server of this kind, which ends with the JVM. Skips the test if
	 * the server is not installed.
	 * @return the new server
	 */
	public final DatabaseServer another() {
		return another(Duration.ZERO);
	}

	/**
	 * Starts a further server whose commits wait for a {@link SlowDisk}, unless the delay
	 * is zero.
	 * @param commitDelay the time to add to each commit
	 * @return the new server
	 */
	public final DatabaseServer another(Duration commitDelay) {
		assumeInstalled();
		Assumptions.assumeTrue(setting("url") == null, "The test starts its own servers");
		DatabaseServer other = (this instanceof PostgreSql) ? new PostgreSql()
				: (this instanceof MySql) ? new MySql() : new MariaDb();
		other.commitDelay = commitDelay;
		other.assumePresent();
		return other;
	}

	/**
	 * Returns a MariaDB server that is the only node of a Galera cluster.
	 * @return the server, which has not been started
	 */
	public static DatabaseServer galeraNode() {
		Path provider = Path.of("/usr/lib/galera/libgalera_smm.so");
		Assumptions.assumeTrue(
				Files.exists(provider) || System.getenv().getOrDefault("TEST_SERVERS_REQUIRED", "").contains("galera"),
				"apt-get install galera-4");
		return new MariaDb("--binlog-format=ROW", "--wsrep-on=ON", "--wsrep-provider=" + provider,
				"--wsrep-cluster-address=gcomm://", "--wsrep-node-address=127.0.0.1",
				"--wsrep-provider-options=gcache.size=16M;gmcast.listen_addr=tcp://127.0.0.1:"
						+ RedisServer.freePort());
	}

	/** Creates the data directory, and returns the command that runs the server on it. */
	abstract List<String> prepare(Path program, Path data, int port) throws IOException;

	/** Creates a database for the tests, and returns its address. */
	abstract String createDatabase(int port);

	@Override
	protected String startLocal() throws IOException {
		int port = RedisServer.freePort();
		// Not in the build directory, to which the user of the server may have no access.
		GuardedProcess started = new GuardedProcess(Path.of("/tmp"), toString());
		this.process = started;
		this.command = prepare(program(), Files.createDirectory(started.folder().resolve("data")), port);
		if (!this.commitDelay.isZero()) {
			this.command = withSlowDisk(started.folder());
		}
		started.start(this.command);
		return createDatabase(port);
	}

	private List<String> withSlowDisk(Path folder) {
		if (this instanceof PostgreSql) {
			return concat(SlowDisk.wrap(this.command, folder, this.commitDelay), List.of("-c", "fsync=on"));
		}
		// A commit flushes both the redo log and the binary log.
		return concat(SlowDisk.wrap(this.command, folder, this.commitDelay.dividedBy(2)),
				List.of("--log-bin=binlog", "--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1",
						"--innodb-buffer-pool-size=128M", "--loose-innodb-log-writer-threads=OFF"));
	}

	/**
	 * Sends a signal to all processes of the server. Skips the test if the server is at
	 * an address or in a container.
	 * @param signal such as {@code -STOP}, or {@code -QUIT} to end it without a clean
	 * shutdown
	 */
	public final void signal(String signal) {
		Assumptions.assumeTrue(this.process != null,
				"The test stops or configures its server, so this must be an installed one");
		Objects.requireNonNull(this.process).signal(signal);
	}

	/** Starts the server again on its data, after it was ended by a signal. */
	public final void restart() {
		GuardedProcess server = Objects.requireNonNull(this.process);
		// A server does not start on the data directory of one that is still running.
		server.awaitEnd();
		server.start(this.command);
		awaitResponse(url());
	}

	@Override
	protected void awaitResponse(String address) {
		connect(address, (connection) -> {
		});
	}

	final void connect(String address, Use use) {
		long start = System.nanoTime();
		requireDriver(address);
		while (true) {
			try (Connection connection = user().isEmpty() ? DriverManager.getConnection(address)
					: DriverManager.getConnection(address, user(), "")) {
				use.with(connection);
				return;
			}
			catch (SQLException ex) {
				GuardedProcess started = this.process;
				if (System.nanoTime() - start > START_TIMEOUT_NANOS || (started != null && !started.isAlive())) {
					throw new IllegalStateException(
							"No " + this + " answers on " + address + ((started != null) ? "\n" + started.log() : ""),
							ex);
				}
				pause();
			}
		}
	}

	/** Without a driver, waiting for the server would only delay the failure. */
	private void requireDriver(String address) {
		try {
			DriverManager.getDriver(address);
		}
		catch (SQLException ex) {
			throw new IllegalStateException("No JDBC driver accepts the address of " + this
					+ ". The drivers of SQL Server and Oracle come with -Pother-databases", ex);
		}
	}

	@Override
	protected String remedy() {
		return "no program. apt-get install --no-install-recommends " + this.packages;
	}

	static boolean isRoot() {
		return "root".equals(System.getProperty("user.name"));
	}

	static void run(List<String> command) throws IOException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		try {
			if (process.waitFor() != 0) {
				throw new IllegalStateException(command + " failed: " + output);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@SafeVarargs
	private static List<String> concat(List<String>... parts) {
		List<String> all = new ArrayList<>();
		for (List<String> part : parts) {
			all.addAll(part);
		}
		return all;
	}

	/** Work on a connection. */
	interface Use {

		void with(Connection connection) throws SQLException;

	}

	/** A server that is never installed here. */
	private static final class Elsewhere extends DatabaseServer {

		private final String example;

		private Elsewhere(String kind, String example) {
			super(kind, "", "");
			this.example = example;
		}

		@Override
		protected String remedy() {
			return "which would be like " + this.example + ". Its driver comes with -Pother-databases";
		}

		@Override
		List<String> prepare(Path program, Path data, int port) {
			throw new UnsupportedOperationException();
		}

		@Override
		String createDatabase(int port) {
			throw new UnsupportedOperationException();
		}

	}

	private static final class PostgreSql extends DatabaseServer {

		private PostgreSql() {
			super("postgresql", "postgres", "postgresql", "/usr/lib/postgresql/*/bin/postgres", "postgres");
		}

		@Override
		List<String> prepare(Path program, Path data, int port) throws IOException {
			List<String> user = isRoot() ? AS_NOBODY : List.of();
			if (isRoot()) {
				run(List.of("chown", "-R", NOBODY, data.getParent().toString()));
			}
			run(concat(user, List.of(program.resolveSibling("initdb").toString(), "--no-sync", "--auth=trust",
					"--username=postgres", "--encoding=UTF8", "--locale=C", "--pgdata=" + data)));
			// The benchmark with 32 instances needs more than the default 100
			// connections.
			return concat(user, List.of(program.toString(), "-D", data.toString(), "-p", Integer.toString(port), "-h",
					"127.0.0.1", "-k", data.toString(), "-c", "fsync=off", "-c", "max_connections=400"));
		}

		@Override
		String createDatabase(int port) {
			String address = "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
			awaitResponse(address);
			return address;
		}

	}

	/** MySQL, and MariaDB, which has kept its options. */
	private abstract static class MySqlFamily extends DatabaseServer {

		private MySqlFamily(String kind, String packages, String program) {
			super(kind, "root", packages, program);
		}

		/** Returns the start of the command that initializes the data directory. */
		abstract List<String> installation(Path program);

		@Override
		List<String> prepare(Path program, Path data, int port) throws IOException {
			// A server that starts deletes the temporary tables of all servers with the
			// same temporary folder.
			List<String> common = concat(isRoot() ? List.of("--user=root") : List.of(),
					List.of("--basedir=" + program.toRealPath().getParent().getParent(), "--datadir=" + data,
							"--tmpdir=" + data.getParent(), "--loose-innodb-log-file-size=8M"));
			run(concat(installation(program), common));
			// The benchmarks need more than the default 151 connections.
			return concat(List.of(program.toString(), "--no-defaults"), common,
					List.of("--socket=" + data.resolve("socket"), "--port=" + port, "--bind-address=127.0.0.1",
							"--loose-mysqlx=OFF", "--skip-log-bin", "--innodb-buffer-pool-size=32M",
							"--innodb-flush-log-at-trx-commit=2", "--performance-schema=OFF", "--max-connections=600"));
		}

		@Override
		String createDatabase(int port) {
			String address = "jdbc:" + this + "://127.0.0.1:" + port + "/";
			connect(address, (connection) -> connection.createStatement()
				.execute("create database if not exists test character set utf8mb4"));
			// Pools open one connection at a time, so an unresponsive one blocks them.
			return address + "test?connectTimeout=5000";
		}

	}

	private static final class MySql extends MySqlFamily {

		private MySql() {
			// Not mysqld on the path, which is MariaDB on Debian.
			super("mysql", "", "/usr/local/mysql/bin/mysqld");
		}

		@Override
		protected String remedy() {
			return "no program, which .ci/servers mysql fetches with micromamba, or an address such as jdbc:mysql://host/test?user=u&password=p";
		}

		/** Only the Performance Schema lists lock waits. They need no instrumentation. */
		@Override
		List<String> prepare(Path program, Path data, int port) throws IOException {
			return concat(super.prepare(program, data, port),
					List.of("--performance-schema=ON", "--performance-schema-instrument=%=OFF",
							"--performance-schema-digests-size=0", "--performance-schema-error-size=0",
							"--performance-schema-events-statements-history-long-size=0"));
		}

		@Override
		List<String> installation(Path program) {
			return List.of(program.toString(), "--no-defaults", "--initialize-insecure");
		}

	}

	private static final class MariaDb extends MySqlFamily {

		private final List<String> options;

		private MariaDb(String... options) {
			super("mariadb", "mariadb-server-core mariadb-client-core", "mariadbd");
			this.options = List.of(options);
		}

		/**
		 * With a binary log of statements, which only the default isolation level allows.
		 */
		@Override
		List<String> prepare(Path program, Path data, int port) throws IOException {
			return concat(super.prepare(program, data, port),
					List.of("--log-bin=binlog", "--binlog-format=STATEMENT", "--server-id=1"), this.options);
		}

		@Override
		List<String> installation(Path program) {
			return List.of("mariadb-install-db", "--no-defaults", "--auth-root-authentication-method=normal");
		}

	}

}
