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

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * An application with ShedLock's provider for Redis. Leases of 30 seconds or more are
 * renewed; {@code KeepAliveLockProvider} does not accept shorter ones.
 */
public final class ShedLockInstance implements Instance {

	/** The shortest lease that can be renewed. */
	public static final Duration MIN_RENEWED = Duration.ofSeconds(30);

	private final LettuceConnectionFactory connections;

	private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor((task) -> {
		Thread thread = new Thread(task, "shedlock-renewal");
		thread.setDaemon(true);
		return thread;
	});

	private final LockProvider provider;

	private final Duration lease;

	ShedLockInstance(String url, Duration lease) {
		this.connections = SpringIntegrationInstance.connect(url);
		this.lease = lease;
		RedisLockProvider onRedis = new RedisLockProvider.Builder(this.connections).environment("behavior")
			.safeUpdate(Boolean.getBoolean(Settings.SHEDLOCK_SAFE_UPDATE))
			.build();
		this.provider = (lease.compareTo(MIN_RENEWED) >= 0) ? new KeepAliveLockProvider(onRedis, this.renewals)
				: onRedis;
	}

	@Override
	public @Nullable Held lock(String key, Duration wait) {
		return this.provider.lock(new LockConfiguration(Instant.now(), key, this.lease, Duration.ZERO))
			.map(Job::new)
			.orElse(null);
	}

	@Override
	public boolean waits() {
		return false;
	}

	@Override
	public void close() {
		this.renewals.shutdownNow();
		this.connections.destroy();
	}

	private final class Job implements Held {

		private SimpleLock lock;

		private Job(SimpleLock lock) {
			this.lock = lock;
		}

		@Override
		public boolean look() {
			Optional<SimpleLock> extended = this.lock.extend(ShedLockInstance.this.lease, Duration.ZERO);
			this.lock = extended.orElse(this.lock);
			return extended.isPresent();
		}

		@Override
		public void unlock() {
			this.lock.unlock();
		}

	}

}
