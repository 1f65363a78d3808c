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

import java.util.List;

import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Cluster;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.MasterReplica;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Sentinel;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Servers;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;

/**
 * Reads the location of Redis from Spring Boot's Redis module, which an application may
 * lack.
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
		DataRedisConnectionDetails.Standalone standalone = details.getStandalone();
		Node server = (standalone != null) ? new Node(standalone.getHost(), standalone.getPort()) : null;
		boolean tls = details.getSslBundle() != null || RedisLocation.isTlsUrl(server, url);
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

}
