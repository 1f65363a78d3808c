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
import java.util.Map;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.web.ErrorPages;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLogin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.error.ErrorViewResolver;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.http.HttpStatus;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.servlet.ModelAndView;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the auto-configurations in {@code lock-spring-boot3-autoconfigure}.
 */
class AdaptersTests {

	private final ApplicationContextRunner redis = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(Boot3RedisAutoConfiguration.class, RedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, SslAutoConfiguration.class));

	private final ApplicationContextRunner health = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory")
		.withConfiguration(AutoConfigurations.of(Boot3HealthAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, InMemoryLockStoreAutoConfiguration.class));

	@Test
	void urlGivesServerDatabaseLoginAndTls() {
		this.redis.withPropertyValues("spring.data.redis.url=rediss://user:secret@host:6380/3").run((context) -> {
			RedisLocation location = context.getBean(RedisLocation.class);
			assertThat(location.servers()).isEqualTo(new RedisLocation.Standalone(new Node("host", 6380), 3));
			assertThat(location.login()).isEqualTo(new RedisLogin("user", "secret", true));
		});
	}

	@Test
	void sentinelsHaveTheirOwnLogin() {
		this.redis
			.withPropertyValues("spring.data.redis.sentinel.master=main", "spring.data.redis.sentinel.nodes=a:1,b:2",
					"spring.data.redis.sentinel.password=other", "spring.data.redis.password=secret",
					"spring.data.redis.database=2")
			.run((context) -> {
				RedisLocation location = context.getBean(RedisLocation.class);
				assertThat(location.servers()).isEqualTo(new RedisLocation.Sentinel("main",
						List.of(new Node("a", 1), new Node("b", 2)), new RedisLogin(null, "other", false), 2));
				assertThat(location.login()).isEqualTo(new RedisLogin(null, "secret", false));
			});
	}

	/** Spring Boot 3 has the bundle in the details of each topology. */
	@ParameterizedTest
	@ValueSource(strings = { "host=a", "cluster.nodes=a:6379", "sentinel.master=main sentinel.nodes=a:6379" })
	void sslBundleIsFoundInEachTopology(String properties) {
		this.redis.withPropertyValues(properties.replaceAll("\\S+", "spring.data.redis.$0").split(" "))
			.withPropertyValues("spring.data.redis.ssl.enabled=true")
			.run((context) -> {
				RedisLocation location = context.getBean(RedisLocation.class);
				assertThat(location.servers().nodes()).containsExactly(new Node("a", 6379));
				assertThat(location.login().tls()).isTrue();
				assertThat(location.bundle()).isNotNull();
			});
	}

	@Test
	void tlsUrlAlsoAppliesToSentinels() {
		this.redis
			.withPropertyValues("spring.data.redis.url=rediss://host:6380", "spring.data.redis.sentinel.master=main",
					"spring.data.redis.sentinel.nodes=a:1")
			.run((context) -> assertThat(context.getBean(RedisLocation.class).login().tls()).isTrue());
	}

	@Test
	void otherStoreNeedsNoLocation() {
		this.redis.withPropertyValues("distributed-lock.store=jdbc")
			.run((context) -> assertThat(context).doesNotHaveBean(RedisLocation.class));
	}

	@Test
	void healthHasTheNameAndDetailsOfSpringBoot4() {
		this.health.run((context) -> assertThat(
				context.getBean("distributedLockHealthIndicator", HealthIndicator.class).health())
			.satisfies((health) -> assertThat(health.getStatus()).isEqualTo(Status.UP))
			.satisfies((health) -> assertThat(health.getDetails()).containsEntry("store", "in-memory")));
	}

	@Test
	void healthBacksOff() {
		for (ApplicationContextRunner runner : List.of(
				this.health.withPropertyValues("management.health.distributedlock.enabled=false"),
				this.health.withClassLoader(new FilteredClassLoader(HealthIndicator.class)),
				this.health.withBean("distributedLockHealthIndicator", HealthIndicator.class, () -> () -> null))) {
			runner.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(Boot3HealthIndicator.class));
		}
	}

	@Test
	void applicationErrorPagesAreUsed() {
		new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(Boot3ErrorPagesAutoConfiguration.class))
			.withBean("none", ErrorViewResolver.class, () -> (request, status, model) -> null)
			.withBean("own", ErrorViewResolver.class, () -> (request, status, model) -> new ModelAndView("busy"))
			.run((context) -> assertThat(context.getBean(ErrorPages.class)
				.resolve(new MockHttpServletRequest(), HttpStatus.CONFLICT, Map.of())).map(ModelAndView::getViewName)
				.containsExactly("busy"));
	}

}
