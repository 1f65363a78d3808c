package dev.distributedlock.backend.redis.autoconfigure;

import java.net.URI;
import java.util.List;

import dev.distributedlock.backend.redis.autoconfigure.RedisLocation.Cluster;
import dev.distributedlock.backend.redis.autoconfigure.RedisLocation.MasterReplica;
import dev.distributedlock.backend.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.backend.redis.autoconfigure.RedisLocation.Sentinel;
import dev.distributedlock.backend.redis.autoconfigure.RedisLocation.Servers;
import dev.distributedlock.backend.redis.autoconfigure.RedisLocation.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;

/**
 * Reads the location of Redis from Spring Boot's module for Redis, which an application
 * may lack.
 */
final class ConnectionDetailsLocation {

	private ConnectionDetailsLocation() {
	}

	/**
	 * Returns the location.
	 * @param details those of a service connection or of {@code spring.data.redis.*}
	 * @param url the property {@code spring.data.redis.url}
	 */
	static RedisLocation of(DataRedisConnectionDetails details, @Nullable String url) {
		boolean tls = details.getSslBundle() != null || isTlsUrl(details, url);
		return new RedisLocation(servers(details, tls),
				RedisLogin.of(details.getUsername(), details.getPassword(), tls), details.getSslBundle());
	}

	private static Servers servers(DataRedisConnectionDetails details, boolean tls) {
		DataRedisConnectionDetails.Sentinel sentinel = details.getSentinel();
		if (sentinel != null) {
			return new Sentinel(sentinel.getMaster(), nodes(sentinel.getNodes()),
					RedisLogin.of(sentinel.getUsername(), sentinel.getPassword(), tls), sentinel.getDatabase());
		}
		if (details.getCluster() != null) {
			return new Cluster(nodes(details.getCluster().getNodes()));
		}
		if (details.getMasterReplica() != null) {
			return new MasterReplica(nodes(details.getMasterReplica().getNodes()), 0);
		}
		DataRedisConnectionDetails.Standalone standalone = details.getStandalone();
		if (standalone == null) {
			throw new IllegalStateException("The connection details of Redis do not name a server");
		}
		return new Standalone(new Node(standalone.getHost(), standalone.getPort()), standalone.getDatabase());
	}

	private static List<Node> nodes(List<DataRedisConnectionDetails.Node> nodes) {
		return nodes.stream().map((node) -> new Node(node.host(), node.port())).toList();
	}

	/**
	 * Returns whether the connection details come from a {@code rediss} URL, for which
	 * Spring Boot provides no bundle. The URL is ignored if a service connection has
	 * replaced it.
	 */
	private static boolean isTlsUrl(DataRedisConnectionDetails details, @Nullable String url) {
		DataRedisConnectionDetails.Standalone standalone = details.getStandalone();
		if (url == null || standalone == null || !url.startsWith("rediss://")) {
			return false;
		}
		URI uri = URI.create(url);
		return standalone.getHost().equals(uri.getHost()) && standalone.getPort() == uri.getPort();
	}

}
