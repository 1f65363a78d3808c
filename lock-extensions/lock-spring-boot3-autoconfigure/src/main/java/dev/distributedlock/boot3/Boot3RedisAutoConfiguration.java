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
package dev.distributedlock.boot3;

import java.util.List;

import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Servers;
import dev.distributedlock.store.redis.autoconfigure.RedisLogin;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} that reads the Redis address from the
 * {@link RedisConnectionDetails} of Spring Boot 3, which come from a service connection
 * or from {@code spring.data.redis.*}.
 */
// Ordered before the store, because the store condition no longer matches once the store
// is defined.
@AutoConfiguration(after = RedisAutoConfiguration.class,
		beforeName = "dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration")
@ConditionalOnClass(RedisLocation.class)
@ConditionalOnLockStore("redis")
@ConditionalOnBean(RedisConnectionDetails.class)
public final class Boot3RedisAutoConfiguration {

	@Bean("dev.distributedlock.redisLocation")
	@Lazy
	RedisLocation distributedLockRedisLocation(RedisConnectionDetails details, Environment environment) {
		RedisConnectionDetails.Standalone standalone = details.getStandalone();
		Node server = (standalone != null) ? new Node(standalone.getHost(), standalone.getPort()) : null;
		SslBundle bundle = bundle(details);
		boolean tls = bundle != null
				|| RedisLocation.isTlsUrl(server, environment.getProperty("spring.data.redis.url"));
		return new RedisLocation(servers(details, tls),
				RedisLogin.of(details.getUsername(), details.getPassword(), tls), bundle);
	}

	private static @Nullable SslBundle bundle(RedisConnectionDetails details) {
		if (details.getSentinel() != null) {
			return details.getSentinel().getSslBundle();
		}
		if (details.getCluster() != null) {
			return details.getCluster().getSslBundle();
		}
		return (details.getStandalone() != null) ? details.getStandalone().getSslBundle() : null;
	}

	private static Servers servers(RedisConnectionDetails details, boolean tls) {
		RedisConnectionDetails.Sentinel sentinel = details.getSentinel();
		if (sentinel != null) {
			return new RedisLocation.Sentinel(sentinel.getMaster(), nodes(sentinel.getNodes()),
					RedisLogin.of(sentinel.getUsername(), sentinel.getPassword(), tls), sentinel.getDatabase());
		}
		if (details.getCluster() != null) {
			return new RedisLocation.Cluster(nodes(details.getCluster().getNodes()));
		}
		RedisConnectionDetails.Standalone standalone = details.getStandalone();
		if (standalone == null) {
			throw new IllegalStateException("The connection details of Redis do not name a server");
		}
		return new RedisLocation.Standalone(new Node(standalone.getHost(), standalone.getPort()),
				standalone.getDatabase());
	}

	private static List<Node> nodes(List<RedisConnectionDetails.Node> nodes) {
		return nodes.stream().map((node) -> new Node(node.host(), node.port())).toList();
	}

}
