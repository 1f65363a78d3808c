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
package dev.distributedlock.benchmarks.interfaces;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.redisson.api.RLock;
import org.redisson.api.RLockReactive;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.api.RedissonReactiveClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The calls through the peers.
 */
final class PeerCalls implements Calls {

	static final int PERMITS = 3;

	private static final Duration LEASE = Duration.ofSeconds(30);

	private final Map<Object, RPermitExpirableSemaphore> semaphores = new ConcurrentHashMap<>();

	private final PeerOrders orders;

	private final RedissonClient client;

	private final RedissonReactiveClient reactive;

	private final PeerCoroutines coroutines;

	private final LockingTaskExecutor shedLock;

	private final Work work;

	PeerCalls(PeerOrders orders, RedissonClient client, JdbcTemplate jdbc, Work work) {
		this.orders = orders;
		this.client = client;
		this.reactive = client.reactive();
		this.coroutines = new PeerCoroutines(this.reactive, work::run);
		this.shedLock = new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(
				JdbcTemplateLockProvider.Configuration.builder().withJdbcTemplate(jdbc).usingDbTime().build()));
		this.work = work;
	}

	@Override
	public Call of(Workload workload) {
		Inputs inputs = workload.inputs();
		int size = workload.size();
		return switch (workload.api()) {
			case ANNOTATION, OPERATIONS -> Calls.returningKey(inputs, (key, number) -> this.orders.exclusive(key));
			case TRANSACTIONAL, FENCING -> Calls.returning(1, inputs, (key, number) -> this.orders.transactional(key));
			case SHARED -> Calls.returningKey(inputs,
					(key, number) -> holding(this.client.getReadWriteLock("peer:" + key).readLock(), key));
			case FAIR ->
				Calls.returningKey(inputs, (key, number) -> holding(this.client.getFairLock("peer:" + key), key));
			case PERMITS -> (number, thread) -> {
				Object key = inputs.key(thread);
				Call.expect(key, withPermit(key));
			};
			case FUTURE -> Calls.returningKey(inputs, (key, number) -> this.orders.future(key).get());
			case MONO -> Calls.returningKey(inputs,
					(key, number) -> Mono
						.usingWhen(lock(key, number), (lock) -> this.work.mono(key), (lock) -> lock.unlock(number))
						.block());
			case SUSPENDING, WITH_LOCK -> Calls.returningKey(inputs, this.coroutines::call);
			case IN_TRANSACTION -> Calls.returning(1, inputs, (key, number) -> this.orders.inTransaction(key));
			case KEYS -> (number, thread) -> Call.expect(size, holding(multiLock(inputs.keys(number, size)), size));
			case FLUX -> Calls.returning((long) size, inputs,
					(key, number) -> Flux
						.usingWhen(lock(key, number), (lock) -> this.work.flux(size), (lock) -> lock.unlock(number))
						.count()
						.block());
			case FLOW -> Calls.returning(size, inputs, (key, number) -> this.coroutines.count(key, number, size));
			case IDEMPOTENT -> Calls.paying(workload, this.orders::pay);
			case JOB -> (number, thread) -> Call.expect(1, runJob());
		};
	}

	private Object holding(RLock lock, Object result) {
		lock.lock();
		try {
			return this.work.echo(result);
		}
		finally {
			lock.unlock();
		}
	}

	private RLock multiLock(List<Object> keys) {
		return this.client
			.getMultiLock(keys.stream().map((key) -> this.client.getLock("peer:batch:" + key)).toArray(RLock[]::new));
	}

	private Mono<RLockReactive> lock(Object key, long owner) {
		RLockReactive lock = this.reactive.getLock("peer:" + key);
		return lock.lock(owner).thenReturn(lock);
	}

	// A new semaphore needs a further round trip, so both sides use one key per thread.
	private Object withPermit(Object key) throws InterruptedException {
		RPermitExpirableSemaphore semaphore = this.semaphores.computeIfAbsent(key, this::createSemaphore);
		String permit = semaphore.acquire(LEASE.toSeconds(), TimeUnit.SECONDS);
		try {
			return this.work.echo(key);
		}
		finally {
			semaphore.release(permit);
		}
	}

	private RPermitExpirableSemaphore createSemaphore(Object key) {
		RPermitExpirableSemaphore semaphore = this.client.getPermitExpirableSemaphore("peer:permits:" + key);
		semaphore.trySetPermits(PERMITS);
		return semaphore;
	}

	/** Returns how often the job ran, because ShedLock skips it if the lock is busy. */
	private int runJob() {
		AtomicInteger runs = new AtomicInteger();
		Runnable job = () -> this.work.echo(runs.incrementAndGet());
		this.shedLock.executeWithLock(job, new LockConfiguration(Instant.now(), "report", LEASE, Duration.ZERO));
		return runs.get();
	}

}
