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

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import com.baomidou.lock.LockInfo;
import com.baomidou.lock.LockTemplate;
import com.baomidou.lock.executor.RedissonLockExecutor;
import com.baomidou.lock.spring.boot.autoconfigure.Lock4jProperties;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.client.protocol.RedisCommands;
import org.redisson.command.CommandAsyncExecutor;

/**
 * The rivals that lock through a Redisson client.
 */
public final class RedissonLocks {

	private static final long LEASE_SECONDS = 30;

	private static final long LOCK4J_EXPIRE_MILLIS = TimeUnit.SECONDS.toMillis(30);

	private static final long LOCK4J_WAIT_MILLIS = TimeUnit.MINUTES.toMillis(10);

	private final RedissonClient client;

	public RedissonLocks(RedissonClient client) {
		this.client = client;
	}

	/** Returns Redisson's lock with its watchdog. */
	public Lock lock() {
		return watched(this.client::getLock);
	}

	/** Returns Redisson's fair lock with its watchdog. */
	public Lock fairLock() {
		return watched(this.client::getFairLock);
	}

	/** Returns Redisson's lock without a subscription, with its watchdog. */
	Lock spinLock() {
		return watched(this.client::getSpinLock);
	}

	/** Returns Redisson's lock with a lease time and no watchdog. */
	Lock lockWithLease() {
		return (key) -> {
			RLock lock = this.client.getLock(key);
			lock.lockInterruptibly(LEASE_SECONDS, TimeUnit.SECONDS);
			return lock::unlock;
		};
	}

	/** Returns the template of lock4j, with its own defaults except for the wait time. */
	Lock lock4j() {
		LockTemplate template = new LockTemplate();
		template.setProperties(new Lock4jProperties());
		template.setExecutors(List.of(new RedissonLockExecutor(this.client)));
		try {
			template.afterPropertiesSet();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
		catch (Exception ex) {
			throw new IllegalStateException("lock4j does not start", ex);
		}
		return (key) -> {
			LockInfo held = template.lock(key, LOCK4J_EXPIRE_MILLIS, LOCK4J_WAIT_MILLIS);
			if (held == null) {
				throw new InterruptedException("lock4j gave up");
			}
			return () -> template.releaseLock(held);
		};
	}

	/** Returns two consecutive PINGs, which show the cost of two round trips. */
	Lock pings() {
		CommandAsyncExecutor executor = ((Redisson) this.client).getCommandExecutor();
		return (key) -> {
			executor.get(executor.<String, String>writeAsync(key, StringCodec.INSTANCE, RedisCommands.PING));
			return () -> executor
				.get(executor.<String, String>writeAsync(key, StringCodec.INSTANCE, RedisCommands.PING));
		};
	}

	private static Lock watched(Function<String, RLock> locks) {
		return (key) -> {
			RLock lock = locks.apply(key);
			lock.lockInterruptibly();
			return lock::unlock;
		};
	}

}
