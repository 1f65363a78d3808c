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
package dev.distributedlock.store.redis.autoconfigure;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;

/**
 * The Redis address and credentials, independent of the client and of the configuration
 * source.
 *
 * @param servers the servers
 * @param login the login to the servers
 * @param bundle the certificates, {@code null} for those of the JVM
 */
public record RedisLocation(Servers servers, RedisLogin login, @Nullable SslBundle bundle) {

	/**
	 * Returns whether Spring Boot's connection details come from a {@code rediss} URL,
	 * for which they provide no bundle. The URL is ignored if a service connection has
	 * replaced it.
	 * @param standalone the single server of the details, if they have one
	 * @param url the property {@code spring.data.redis.url}
	 * @return whether connections are encrypted because of the URL
	 */
	public static boolean isTlsUrl(@Nullable Node standalone, @Nullable String url) {
		if (url == null || standalone == null || !url.startsWith("rediss://")) {
			return false;
		}
		URI uri = URI.create(url);
		return standalone.host().equals(uri.getHost()) && standalone.port() == uri.getPort();
	}

	/**
	 * Describes the location for messages, without secrets.
	 * @param more further details
	 */
	String describe(String... more) {
		String addresses = this.servers.nodes().stream().map(this.login::address).collect(Collectors.joining(", "));
		return describe(addresses, this.servers.mode(), this.servers.database(),
				Stream.concat(Stream.of(this.login.describe()), Stream.of(more)).toArray(String[]::new));
	}

	static String describe(String addresses, String mode, int database, String... more) {
		return Stream.concat(Stream.of((database != 0) ? mode + ", database " + database : mode), Stream.of(more))
			.collect(Collectors.joining(", ", addresses + " (", ")"));
	}

	/**
	 * The servers, by topology.
	 */
	public sealed interface Servers {

		/**
		 * Returns the addresses that a client connects to first.
		 * @return the addresses
		 */
		List<Node> nodes();

		/**
		 * Returns the topology, for messages.
		 * @return its name
		 */
		String mode();

		/**
		 * Returns the database.
		 * @return its number
		 */
		int database();

	}

	/**
	 * A single server.
	 *
	 * @param node its address
	 * @param database the number of the database
	 */
	public record Standalone(Node node, int database) implements Servers {

		@Override
		public List<Node> nodes() {
			return List.of(this.node);
		}

		@Override
		public String mode() {
			return "standalone";
		}

	}

	/**
	 * A master that sentinels monitor.
	 *
	 * @param master the name of the master
	 * @param nodes the addresses of the sentinels
	 * @param login the login to the sentinels
	 * @param database the number of the database
	 */
	public record Sentinel(String master, List<Node> nodes, RedisLogin login, int database) implements Servers {

		@Override
		public String mode() {
			return "sentinel, master '" + this.master + "'";
		}

	}

	/**
	 * A cluster.
	 *
	 * @param nodes some of its nodes
	 */
	public record Cluster(List<Node> nodes) implements Servers {

		@Override
		public String mode() {
			return "cluster";
		}

		@Override
		public int database() {
			return 0;
		}

	}

	/**
	 * A master and its replicas, in no particular order.
	 *
	 * @param nodes all nodes
	 * @param database the number of the database
	 */
	public record MasterReplica(List<Node> nodes, int database) implements Servers {

		@Override
		public String mode() {
			return "master and replicas";
		}

	}

	/**
	 * The address of a server.
	 *
	 * @param host the host name or address
	 * @param port the port
	 */
	public record Node(String host, int port) {

	}

}
