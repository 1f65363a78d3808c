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

import java.time.Duration;
import java.util.List;
import java.util.Set;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import io.lettuce.core.RedisURI;
import org.junit.jupiter.api.Test;

import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisPassword;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LettuceTargetFactoryTests {

	@Test
	void factoryFromAUrl() {
		RedisConfiguration url = LettuceConnectionFactory.createRedisConfiguration("redis://app:secret@cache:7000/5");
		LettuceTarget target = target(new LettuceConnectionFactory(url));
		assertThat(target)
			.hasToString("redis://cache:7000 (standalone, database 5, TLS off, logging in as 'app', Lettuce)");
		RedisURI uri = target.uris().get(0);
		assertThat(uri.getHost()).isEqualTo("cache");
		assertThat(uri.getPort()).isEqualTo(7000);
		assertThat(uri.getDatabase()).isEqualTo(5);
		assertThat(uri.getCredentialsProvider().resolveCredentials().block()).satisfies((credentials) -> {
			assertThat(credentials.getUsername()).isEqualTo("app");
			assertThat(credentials.getPassword()).containsExactly("secret".toCharArray());
		});
	}

	@Test
	void factoryForSentinels() {
		RedisSentinelConfiguration sentinels = new RedisSentinelConfiguration("main", Set.of("a:26379"));
		sentinels.setPassword(RedisPassword.of("secret"));
		sentinels.setSentinelPassword(RedisPassword.of("other"));
		LettuceTarget target = target(new LettuceConnectionFactory(sentinels,
				LettuceClientConfiguration.builder().useSsl().disablePeerVerification().build()));
		assertThat(target)
			.hasToString("rediss://a:26379 (sentinel, master 'main', TLS on, logging in with a password, Lettuce)");
		RedisURI uri = target.uris().get(0);
		assertThat(uri.getSentinelMasterId()).isEqualTo("main");
		assertThat(password(uri)).isEqualTo("secret");
		assertThat(uri.isSsl()).isTrue();
		assertThat(uri.isVerifyPeer()).isFalse();
		assertThat(uri.getSentinels()).singleElement().satisfies((sentinel) -> {
			assertThat(password(sentinel)).isEqualTo("other");
			assertThat(sentinel.isSsl()).isTrue();
		});
	}

	@Test
	void factoryForACluster() {
		LettuceTarget target = target(
				new LettuceConnectionFactory(new RedisClusterConfiguration(List.of("a:7000", "b:7001"))));
		assertThat(target.cluster()).isTrue();
		assertThat(target.uris()).extracting(RedisURI::getHost).containsExactlyInAnyOrder("a", "b");
	}

	@Test
	void factoryForReplicasIsRejected() {
		LettuceConnectionFactory replicas = new LettuceConnectionFactory(new RedisStaticMasterReplicaConfiguration("a"),
				LettuceClientConfiguration.defaultConfiguration());
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> target(replicas))
			.withMessageContaining("RedisStaticMasterReplicaConfiguration");
	}

	private static String password(RedisURI uri) {
		return new String(uri.getCredentialsProvider().resolveCredentials().block().getPassword());
	}

	private static LettuceTarget target(LettuceConnectionFactory factory) {
		return new LettuceTargetFactory(factory, Duration.ofSeconds(1)).create();
	}

}
