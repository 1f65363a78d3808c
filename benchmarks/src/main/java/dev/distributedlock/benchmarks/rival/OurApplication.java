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
package dev.distributedlock.benchmarks.rival;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.benchmarks.harness.AutoConfigurationFilter;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.support.LockAdapter;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ReflectionUtils;

/**
 * An application that uses the starter, so that the benchmark measures the configuration
 * that users get.
 */
public final class OurApplication implements AutoCloseable {

	/**
	 * Actuator and {@code @Idempotent} are on the class path only for {@code interfaces}.
	 */
	private static final String EXCLUSIONS = AutoConfigurationFilter.excluding("org.springframework.boot.actuate",
			"org.springframework.boot.health", "org.springframework.boot.micrometer",
			"dev.distributedlock.autoconfigure.actuate", "dev.distributedlock.autoconfigure.health",
			"dev.distributedlock.idempotency");

	private final ConfigurableApplicationContext context;

	/**
	 * Starts an application.
	 * @param url the address of Redis
	 * @param client the application's own client, or {@code null} to let the starter
	 * create one
	 * @param properties additional properties of this application
	 */
	OurApplication(String url, @Nullable RedissonClient client, Map<String, Object> properties) {
		this(new SpringApplicationBuilder(Application.class)
			.properties("spring.data.redis.url=" + url, "distributed-lock.redis.client=redisson",
					// Every waiting thread must get the lock eventually.
					"distributed-lock.defaults.wait-time=10m", "distributed-lock.defaults.max-waiting=0")
			.initializers((context) -> {
				if (client != null) {
					context.getBeanFactory().registerSingleton("redissonClient", client);
				}
			}), properties);
	}

	/**
	 * Starts an application with the default settings of the library.
	 * @param properties the properties of this application, which select the store
	 * @param beans the beans of this application
	 */
	public OurApplication(Map<String, Object> properties, Object... beans) {
		this(new SpringApplicationBuilder(Application.class).initializers((context) -> {
			for (Object bean : beans) {
				context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
			}
		}), properties);
	}

	private OurApplication(SpringApplicationBuilder builder, Map<String, Object> properties) {
		this.context = builder.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", EXCLUSIONS)
			.properties(Settings.ofOurs())
			.properties(properties)
			.run();
	}

	public LockRegistry registry() {
		return this.context.getBean(LockRegistry.class);
	}

	Rival.Lock lock() {
		LockRegistry registry = registry();
		return (key) -> {
			LockLease lease = registry.acquire(LockRequest.of("orders", key));
			return lease::close;
		};
	}

	/** Returns the lock that Spring Integration gets, which offers only basic locking. */
	Rival.Lock springIntegration() {
		LockRegistry registry = registry();
		return (key) -> {
			Lock lock = new LockAdapter(registry, LockRequest.of("integration", key));
			lock.lockInterruptibly();
			return lock::unlock;
		};
	}

	// Returns the client that the auto-configuration has created for locks. The type of
	// its bean is internal to the auto-configuration, so that no other bean of an
	// application gets this client. Taking it from there ensures that its configuration
	// is the one that users get.
	RedissonClient client() {
		Object holder = this.context.getBean("dev.distributedlock.redisClient");
		var accessor = Objects.requireNonNull(ReflectionUtils.findMethod(holder.getClass(), "client"));
		ReflectionUtils.makeAccessible(accessor);
		return (RedissonClient) Objects.requireNonNull(ReflectionUtils.invokeMethod(accessor, holder));
	}

	@Override
	public void close() {
		this.context.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(excludeName = { "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration",
			"com.baomidou.lock.spring.boot.autoconfigure.RedissonLockAutoConfiguration",
			"org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration" })
	static class Application {

	}

}
