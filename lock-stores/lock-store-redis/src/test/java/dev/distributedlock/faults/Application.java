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
package dev.distributedlock.faults;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.redis.RecoveryOutcome;
import dev.distributedlock.store.redis.RedisLockStore;
import dev.distributedlock.store.redis.autoconfigure.LettuceLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.TcpProxy;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * An application with the auto-configured Redis store, behind a proxy of its own.
 */
final class Application implements AutoCloseable {

	final TcpProxy proxy;

	final ConfigurableApplicationContext context;

	private Application(TcpProxy proxy, ConfigurableApplicationContext context) {
		this.proxy = proxy;
		this.context = context;
	}

	/**
	 * Starts an application.
	 * @param properties without the prefix {@code distributed-lock}
	 */
	static Application start(TcpProxy proxy, List<Class<?>> beans, String... properties) {
		return new Application(proxy,
				new SpringApplicationBuilder(Locks.class).sources(beans.toArray(Class<?>[]::new))
					.web(WebApplicationType.NONE)
					.bannerMode(Banner.Mode.OFF)
					.logStartupInfo(false)
					.registerShutdownHook(false)
					.properties("distributed-lock.redis.url=" + proxy.url("redis"),
							"distributed-lock.shutdown-timeout=1s", "distributed-lock.redis.connect-timeout=20s",
							"distributed-lock.redis.threads=1", "distributed-lock.redis.netty-threads=1")
					.run(Stream.of(properties).map("--distributed-lock."::concat).toArray(String[]::new)));
	}

	LockRegistry locks() {
		return this.context.getBean(LockRegistry.class);
	}

	RedisLockStore store() {
		return this.context.getBean(RedisLockStore.class);
	}

	/** Returns the health detail. */
	String recovery() {
		return String.valueOf(store().probe().toCompletableFuture().join().get("recovery"));
	}

	/** Returns the value of the meter. */
	long recoveries(RecoveryOutcome outcome) {
		MeterRegistry meters = new SimpleMeterRegistry();
		this.context.getBean("dev.distributedlock.recoveryMeters", MeterBinder.class).bindTo(meters);
		return (long) meters.get("distributed.lock.recoveries")
			.tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
			.functionCounter()
			.count();
	}

	/** Moves to another server, as behind a load balancer. */
	void moveTo(int port) {
		this.proxy.leadTo(port);
		this.proxy.reset();
	}

	/** Disappears without a word to Redis. */
	void kill() {
		this.proxy.close();
	}

	@Override
	public void close() {
		try {
			this.context.close();
		}
		finally {
			this.proxy.close();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ LettuceLockStoreAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
			DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class })
	static class Locks {

	}

}
