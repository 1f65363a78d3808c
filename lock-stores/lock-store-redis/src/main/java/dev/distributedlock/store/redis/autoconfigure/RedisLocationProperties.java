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
import java.net.URISyntaxException;
import java.util.List;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Servers;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;

/**
 * The Redis location from Spring Boot's properties, for applications without the
 * {@code spring-boot-data-redis} module, which normally reads them. The properties have
 * the same meaning here.
 *
 * @param url connection URL. Overrides host, port, username, password, and database.
 * Example: redis://user:password@example.com:6379/8
 * @param host Redis server host
 * @param port Redis server port
 * @param database database index
 * @param username login username of the Redis server
 * @param password login password of the Redis server
 * @param ssl TLS
 * @param sentinel sentinels that monitor the master
 * @param cluster nodes of a cluster
 * @param masterreplica a master and its replicas
 */
@ConfigurationProperties("spring.data.redis")
record RedisLocationProperties(@Nullable String url, @DefaultValue("localhost") String host,
		@DefaultValue("6379") int port, @DefaultValue("0") int database, @Nullable String username,
		@Nullable String password, @DefaultValue Ssl ssl, @Nullable Sentinel sentinel, @Nullable Nodes cluster,
		@Nullable Nodes masterreplica) {

	/**
	 * Returns the location.
	 * @param bundles the SSL bundles
	 * @throws RuntimeException if a value is invalid, with a message for operators
	 */
	RedisLocation location(ObjectProvider<SslBundles> bundles) {
		RedisLocation server = (this.url != null) ? ofUrl("spring.data.redis.url", this.url)
				: new RedisLocation(new Standalone(new Node(this.host, this.port), this.database),
						RedisLogin.of(this.username, this.password, false), null);
		SslBundle bundle = this.ssl.find(bundles);
		boolean tls = server.login().tls() || bundle != null;
		return new RedisLocation(servers(server.servers().nodes().get(0), server.servers().database(), tls),
				RedisLogin.of(server.login().username(), server.login().password(), tls), bundle);
	}

	/**
	 * Returns the location of a single server.
	 * @param property the property with the URL, for messages
	 * @param url the URL
	 */
	static RedisLocation ofUrl(String property, String url) {
		try {
			URI uri = new URI(url);
			if (uri.getHost() != null && ("redis".equals(uri.getScheme()) || "rediss".equals(uri.getScheme()))) {
				String[] login = (uri.getUserInfo() != null) ? uri.getUserInfo().split(":", 2) : new String[] { "" };
				Node node = new Node(uri.getHost(), (uri.getPort() >= 0) ? uri.getPort() : 6379);
				String path = StringUtils.trimLeadingCharacter(String.valueOf(uri.getPath()), '/');
				return new RedisLocation(new Standalone(node, path.isEmpty() ? 0 : Integer.parseInt(path)),
						RedisLogin.of((login.length > 1) ? login[0] : null, login[login.length - 1],
								uri.getScheme().equals("rediss")),
						null);
			}
		}
		catch (URISyntaxException | NumberFormatException ex) {
			// Its message contains the password.
		}
		throw new StoreStartupException(
				"The URL in '" + property + "' is not valid. It is not shown, as it may contain a password.",
				"Write it as redis://user:password@host:port/database, or rediss://… for TLS, and encode special "
						+ "characters of the password (@ as %40, / as %2F). "
						+ (property.startsWith("spring.")
								? "Or use 'spring.data.redis.host', '.port', '.username' and '.password'."
								: "For Sentinel or a cluster, define a LockStore bean."),
				null);
	}

	private Servers servers(Node server, int database, boolean tls) {
		if (this.sentinel != null) {
			return new RedisLocation.Sentinel(this.sentinel.name(),
					nodes("spring.data.redis.sentinel.nodes", this.sentinel.nodes()),
					RedisLogin.of(this.sentinel.username(), this.sentinel.password(), tls), database);
		}
		if (this.cluster != null) {
			return new RedisLocation.Cluster(nodes("spring.data.redis.cluster.nodes", this.cluster.nodes()));
		}
		if (this.masterreplica != null) {
			return new RedisLocation.MasterReplica(
					nodes("spring.data.redis.masterreplica.nodes", this.masterreplica.nodes()), database);
		}
		return new Standalone(server, database);
	}

	private static List<Node> nodes(String property, List<String> nodes) {
		if (nodes.isEmpty() || !nodes.stream().allMatch((node) -> node.matches(".+:\\d{1,5}"))) {
			throw new InvalidConfigurationPropertyValueException(property, nodes,
					"It must list addresses as host:port");
		}
		return nodes.stream().map((node) -> {
			int colon = node.lastIndexOf(':');
			return new Node(node.substring(0, colon), Integer.parseInt(node.substring(colon + 1)));
		}).toList();
	}

	/**
	 * TLS.
	 *
	 * @param enabled Whether to enable SSL support. Enabled automatically if "bundle" is
	 * provided unless specified otherwise.
	 * @param bundle SSL bundle name.
	 */
	record Ssl(@Nullable Boolean enabled, @Nullable String bundle) {

		private @Nullable SslBundle find(ObjectProvider<SslBundles> bundles) {
			if (!((this.enabled != null) ? this.enabled : this.bundle != null)) {
				return null;
			}
			return StringUtils.hasLength(this.bundle) ? bundles.getObject().getBundle(this.bundle)
					: SslBundle.systemDefault();
		}

	}

	/**
	 * Sentinels that monitor the master.
	 *
	 * @param master Name of the Redis server.
	 * @param nodes List of "host:port" pairs.
	 * @param username Login username for authenticating with sentinel(s).
	 * @param password Login password for authenticating with sentinel(s).
	 */
	record Sentinel(@Nullable String master, @DefaultValue List<String> nodes, @Nullable String username,
			@Nullable String password) {

		private String name() {
			if (!StringUtils.hasText(this.master)) {
				throw new InvalidConfigurationPropertyValueException("spring.data.redis.sentinel.master", this.master,
						"It must name the master that the sentinels monitor");
			}
			return this.master;
		}

	}

	/**
	 * Nodes of a cluster, or a master and its replicas.
	 *
	 * @param nodes List of "host:port" pairs.
	 */
	record Nodes(@DefaultValue List<String> nodes) {

	}

}
