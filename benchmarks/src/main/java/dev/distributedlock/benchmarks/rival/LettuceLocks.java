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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import dev.distributedlock.benchmarks.harness.Rival.Hold;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.sync.RedisCommands;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;

/**
 * The rivals that lock through Lettuce, directly or below Spring Data Redis.
 */
public final class LettuceLocks implements AutoCloseable {

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final String COMPARE_AND_DELETE = """
			if redis.call('GET', KEYS[1]) == ARGV[1] then
				return redis.call('DEL', KEYS[1])
			end
			return 0
			""";

	private final LettuceConnectionFactory connections;

	private final RedisClient client;

	private final RedisCommands<String, String> commands;

	private final List<RedisLockRegistry> registries = new ArrayList<>();

	LettuceLocks(String url) {
		this.connections = SpringIntegrationInstance.connect(url);
		this.client = RedisClient.create(url);
		this.commands = this.client.connect().sync();
	}

	/**
	 * Returns the minimal lock: SET NX PX, and a script that deletes only its own key. It
	 * has no token and no renewal; a rejected caller retries after a millisecond.
	 */
	Lock pair() {
		String script = this.commands.scriptLoad(COMPARE_AND_DELETE);
		SetArgs options = SetArgs.Builder.nx().px(LEASE);
		String instance = UUID.randomUUID().toString();
		AtomicLong count = new AtomicLong();
		return (key) -> {
			String owner = instance + ":" + count.incrementAndGet();
			return poll(1, () -> {
				if (this.commands.set(key, owner, options) == null) {
					return null;
				}
				return () -> this.commands.evalsha(script, ScriptOutputType.INTEGER, new String[] { key }, owner);
			});
		};
	}

	/** Returns the lock registry of Spring Integration. */
	Lock springIntegration(RedisLockType type) {
		RedisLockRegistry registry = new RedisLockRegistry(this.connections, "integration-" + type);
		registry.setRedisLockType(type);
		this.registries.add(registry);
		return (key) -> {
			var lock = registry.obtain(key);
			lock.lockInterruptibly();
			return lock::unlock;
		};
	}

	/** Returns ShedLock on Redis. */
	Lock shedLock() {
		return shedLock(new RedisLockProvider(this.connections, "benchmark"));
	}

	/**
	 * Returns ShedLock, which does not support waiting and is therefore retried after a
	 * millisecond.
	 */
	public static Lock shedLock(LockProvider provider) {
		return shedLock(provider, 1);
	}

	/** Returns ShedLock, retried after the given number of milliseconds. */
	public static Lock shedLock(LockProvider provider, long pauseMillis) {
		return (key) -> poll(pauseMillis, () -> {
			Optional<SimpleLock> lock = provider.lock(new LockConfiguration(Instant.now(), key, LEASE, Duration.ZERO));
			return lock.<Hold>map((held) -> held::unlock).orElse(null);
		});
	}

	/** Returns two consecutive PINGs, which show the cost of two round trips. */
	Lock pings() {
		return (key) -> {
			this.commands.ping();
			return this.commands::ping;
		};
	}

	/** Repeats an attempt after a pause until it succeeds. */
	private static Hold poll(long pauseMillis, Supplier<@Nullable Hold> attempt) throws InterruptedException {
		Hold hold = attempt.get();
		while (hold == null) {
			TimeUnit.MILLISECONDS.sleep(pauseMillis);
			hold = attempt.get();
		}
		return hold;
	}

	@Override
	public void close() {
		this.registries.forEach(RedisLockRegistry::destroy);
		this.client.shutdown();
		this.connections.destroy();
	}

}
