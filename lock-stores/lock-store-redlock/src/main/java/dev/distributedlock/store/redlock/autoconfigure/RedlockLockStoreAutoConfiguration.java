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
package dev.distributedlock.store.redlock.autoconfigure;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import dev.distributedlock.Ticker;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ExitWatcher;
import dev.distributedlock.autoconfigure.store.StartupRetry;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.store.redis.RedissonApi;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore;
import io.netty.channel.ConnectTimeoutException;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the Redlock store, a quorum of independent Redis servers.
 * Creates a client for each server, independent of the application's own clients.
 */
@AutoConfiguration(beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, RedlockLockStore.class, RedissonLockStore.class,
		RedissonClient.class })
@ConditionalOnLockStore("redlock")
@EnableConfigurationProperties({ DistributedLockProperties.class, RedlockProperties.class })
public final class RedlockLockStoreAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(RedlockLockStoreAutoConfiguration.class);

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/**
	 * Matches how long a connection pool waits for an unresponsive database by default.
	 */
	private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

	@Bean("dev.distributedlock.redlockServers")
	@Lazy
	RedlockServers distributedLockRedlockServers(DistributedLockProperties properties, RedlockProperties redlock,
			ObjectProvider<SslBundles> bundles) {
		String bundle = redlock.sslBundle();
		SslBundle found = (bundle == null || bundle.isEmpty()) ? null : bundles.getObject().getBundle(bundle);
		return new RedlockServers(redlock, properties.keyPrefix(), found);
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	RedlockLockStore distributedLockStore(RedlockServers servers, RedlockProperties redlock) {
		RedlockLockStore store = new RedlockLockStore(servers.members(), redlock.storeTimeout());
		check(store, redlock);
		return store;
	}

	private static void check(RedlockLockStore store, RedlockProperties redlock) {
		Duration period = redlock.storeTimeout().multipliedBy(10);
		AtomicBoolean timedOut = new AtomicBoolean();
		if (!redlock.failFast()) {
			Throwable problem = awaitMajority(store, period, timedOut);
			if (problem != null) {
				logger.warn("{}. Locks cannot be acquired until a majority can vote", problem.getMessage());
			}
			return;
		}
		// A period with a timeout is repeated, because this machine may have been too
		// busy to process the responses.
		new StartupRetry().run(() -> {
			Throwable problem = awaitMajority(store, period, timedOut);
			if (problem != null) {
				throw problem;
			}
			return store;
		}, Math.max(2, MAX_SILENCE.dividedBy(period)), (failure) -> !timedOut.get(), (failure) -> {
			store.close();
			return RedlockDiagnosis.unavailable(redlock, failure);
		});
	}

	/**
	 * The first probe of a server may run before the server has reported its uptime, so
	 * the probe is retried for a period. The last attempt starts after the period has
	 * ended, because a pause on this machine looks like unresponsive servers.
	 */
	private static @Nullable Throwable awaitMajority(RedlockLockStore store, Duration period, AtomicBoolean timedOut) {
		Ticker clock = Ticker.system();
		long end = clock.nanos() + period.toNanos();
		timedOut.set(false);
		while (true) {
			long begun = clock.nanos();
			Throwable problem = StoreProbe.problem(store, period);
			if (problem != null && isSilence(problem)) {
				timedOut.set(true);
			}
			if (problem == null || begun - end >= 0) {
				return problem;
			}
			LockSupport.parkNanos(RETRY_NANOS);
		}
	}

	private static boolean isSilence(Throwable problem) {
		return Stream.of(TimeoutException.class, RedisTimeoutException.class, ConnectTimeoutException.class)
			.anyMatch((type) -> Causes.find(problem, type) != null);
	}

	@Bean("dev.distributedlock.exitWatcher")
	ExitWatcher distributedLockExitWatcher(ConfigurableApplicationContext context) {
		return new ExitWatcher(context, RedissonApi.THREADS_BUT_TIMER);
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(RedlockProperties redlock, DistributedLockProperties properties) {
		return () -> "a quorum of " + String.join(", ", redlock.addresses()) + ", prefix '" + properties.keyPrefix()
				+ "'";
	}

}
