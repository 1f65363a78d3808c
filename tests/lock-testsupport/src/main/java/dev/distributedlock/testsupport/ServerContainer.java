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

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/**
 * The servers that Docker can run for the tests, each named after its kind.
 * Testcontainers removes a container when the JVM has ended.
 */
enum ServerContainer {

	REDIS("redis:7", 6379, "redis://127.0.0.1:%s"),

	POSTGRESQL("postgres:17", 5432, "jdbc:postgresql://127.0.0.1:%s/postgres", "POSTGRES_HOST_AUTH_METHOD=trust"),

	MARIADB("mariadb:11.4", 3306, "jdbc:mariadb://127.0.0.1:%s/test", "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD=1",
			"MARIADB_DATABASE=test"),

	MYSQL("mysql:8.4", 3306, "jdbc:mysql://127.0.0.1:%s/test?user=root", "MYSQL_ALLOW_EMPTY_PASSWORD=1",
			"MYSQL_DATABASE=test"),

	SQLSERVER("mcr.microsoft.com/mssql/server:2022-latest", 1433,
			"jdbc:sqlserver://127.0.0.1:%s;encrypt=false;user=sa;password=Locks-2022", "ACCEPT_EULA=Y",
			"MSSQL_SA_PASSWORD=Locks-2022"),

	ORACLE("gvenzl/oracle-free:23-slim-faststart", 1521, "jdbc:oracle:thin:locks/locks@//127.0.0.1:%s/FREEPDB1",
			"ORACLE_PASSWORD=locks", "APP_USER=locks", "APP_USER_PASSWORD=locks"),

	ETCD("quay.io/coreos/etcd:v3.6.4", 2379, "http://127.0.0.1:%s", "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379",
			"ETCD_ADVERTISE_CLIENT_URLS=http://127.0.0.1:%s"),

	RABBITMQ("rabbitmq:4.1-alpine", 5552, "rabbitmq-stream://127.0.0.1:%s", "RABBITMQ_ENABLED_PLUGINS=rabbitmq_stream",
			"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-rabbitmq_stream advertised_host localhost advertised_port %s"),

	MONGODB("mongo:8.0", 27017, "mongodb://127.0.0.1:%s/?directConnection=true"),

	CASSANDRA("cassandra:5.0", 9042, "127.0.0.1:%s", "MAX_HEAP_SIZE=400M", "HEAP_NEWSIZE=100M");

	private static @Nullable Boolean engineUsable;

	private final String image;

	private final int port;

	private final String url;

	private final List<String> variables;

	/** In the address and the variables, %s is the port on this machine. */
	ServerContainer(String image, int port, String url, String... variables) {
		this.image = image;
		this.port = port;
		this.url = url;
		this.variables = List.of(variables);
	}

	/**
	 * Starts a container, whose server may not respond yet.
	 * @param kind the kind of the server
	 * @return its address, {@code null} unless {@link #canStart(String)}
	 */
	static @Nullable String start(String kind) {
		return available(kind).map(ServerContainer::run).orElse(null);
	}

	/**
	 * Returns whether there is an image of a kind of server, a driver if it is a
	 * database, and a container engine.
	 */
	static boolean canStart(String kind) {
		return available(kind).isPresent();
	}

	private static Optional<ServerContainer> available(String kind) {
		return Stream.of(values())
			.filter((server) -> server.name().equalsIgnoreCase(kind))
			.filter((server) -> server.isAllowed() && server.hasDriver() && isEngineUsable())
			.findFirst();
	}

	/**
	 * Searches once. Testcontainers throws if it finds an engine on which its own helper
	 * container does not start, for example without access to a registry.
	 */
	private static synchronized boolean isEngineUsable() {
		if (engineUsable == null) {
			try {
				engineUsable = DockerClientFactory.instance().isDockerAvailable();
			}
			catch (RuntimeException ex) {
				LoggerFactory.getLogger(ServerContainer.class).warn("The container engine cannot be used", ex);
				engineUsable = false;
			}
		}
		return engineUsable;
	}

	private boolean hasDriver() {
		try {
			DriverManager.getDriver(this.url.formatted(this.port));
			return true;
		}
		catch (SQLException ex) {
			return !this.url.startsWith("jdbc:");
		}
	}

	/** Returns whether the user has accepted the license, which nobody else can do. */
	private boolean isAllowed() {
		return this != SQLSERVER || "Y".equals(System.getenv("ACCEPT_EULA"));
	}

	private String run() {
		// Chosen here, because etcd and RabbitMQ advertise it to their clients.
		int published = RedisServer.freePort();
		GenericContainer<?> container = new GenericContainer<>(this.image);
		container.setPortBindings(List.of("127.0.0.1:" + published + ':' + this.port));
		for (String variable : this.variables) {
			String[] parts = variable.split("=", 2);
			container.addEnv(parts[0], parts[1].formatted(published));
		}
		// TestServer waits for a response. Testcontainers would need a shell in the
		// image.
		container.setWaitStrategy(null);
		container.start();
		return this.url.formatted(published);
	}

}
