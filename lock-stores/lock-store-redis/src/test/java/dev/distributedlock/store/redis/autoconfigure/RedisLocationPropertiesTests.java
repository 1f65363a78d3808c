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

import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Standalone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link RedisLocationProperties} have the same meaning as in Spring Boot's
 * Redis module.
 */
@Tag("merge")
class RedisLocationPropertiesTests {

	private final SslBundles bundles = new DefaultSslBundleRegistry("locks", SslBundle.systemDefault());

	private final ApplicationContextRunner withModule = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(DataRedisAutoConfiguration.class, RedisLockStoreAutoConfiguration.class))
		.withBean(SslBundles.class, () -> this.bundles);

	private final ApplicationContextRunner withoutModule = this.withModule
		.withClassLoader(new FilteredClassLoader("org.springframework.boot.data", "org.springframework.data"));

	@ParameterizedTest
	@ValueSource(strings = { "", "host=redis.example port=6380 database=3 username=app password=pw",
			"username= password=", "url=redis://redis.example:6380",
			"url=redis://redis.example:6380/ host=other password=other database=7",
			"url=redis://:p%40:w@redis.example:6380/2", "url=redis://app:pw@redis.example:6380",
			"url=rediss://pw@[::1]:6380/2", "ssl.enabled=true", "ssl.bundle=locks",
			"ssl.bundle=locks ssl.enabled=false",
			"sentinel.master=m sentinel.nodes=a:1,b:2 sentinel.username=s sentinel.password=t password=pw database=3",
			"sentinel.master=m sentinel.nodes[0]=a:1 url=rediss://app:pw@h:1/2",
			"cluster.nodes=a:1,[::1]:2 ssl.enabled=true", "masterreplica.nodes=a:1,b:2 username=app password=pw",
			"sentinel.master=m sentinel.nodes=a:1 cluster.nodes=b:1" })
	void locationIsThatOfSpringBoot(String properties) {
		String[] pairs = properties.isEmpty() ? new String[0]
				: ("spring.data.redis." + properties.replace(" ", " spring.data.redis.")).split(" ");
		RedisLocation expected = locate(this.withModule, pairs);
		RedisLocation location = locate(this.withoutModule, pairs);
		assertThat(location.servers()).isEqualTo(expected.servers());
		assertThat(location.login()).isEqualTo(expected.login());
		assertThat(location.bundle() != null).isEqualTo(expected.bundle() != null);
	}

	@Test
	void urlNeedsNoPort() {
		assertThat(locate(this.withoutModule, "spring.data.redis.url=redis://redis.example").servers())
			.isEqualTo(new Standalone(new Node("redis.example", 6379), 0));
	}

	@Test
	void invalidValuesAreRejectedWithoutThePassword() {
		assertThat(refusal("url=http://app:s3cret@h:1")).contains("spring.data.redis.url").doesNotContain("s3cret");
		assertThat(refusal("url=redis://app:s3/cret@h:1")).contains("spring.data.redis.url").doesNotContain("cret");
		assertThat(refusal("url=redis://app:s3cret@h:1/two")).contains("spring.data.redis.url")
			.doesNotContain("s3cret");
		assertThat(refusal("cluster.nodes=a,b:1")).contains("spring.data.redis.cluster.nodes", "host:port");
		assertThat(refusal("cluster.nodes=")).contains("spring.data.redis.cluster.nodes", "host:port");
		assertThat(refusal("sentinel.nodes=a:1")).contains("spring.data.redis.sentinel.master");
	}

	private static RedisLocation locate(ApplicationContextRunner application, String... properties) {
		AtomicReference<RedisLocation> location = new AtomicReference<>();
		application.withPropertyValues(properties).run((context) -> location.set(context.getBean(RedisLocation.class)));
		return location.get();
	}

	private String refusal(String property) {
		AtomicReference<String> message = new AtomicReference<>("");
		this.withoutModule.withPropertyValues("spring.data.redis." + property).run((context) -> {
			try {
				context.getBean(RedisLocation.class);
			}
			catch (RuntimeException ex) {
				message.set(ex.toString());
			}
		});
		return message.get();
	}

}
