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
package dev.distributedlock.store.redis;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.LongStream;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.Ticker;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import org.redisson.api.RScript;
import org.redisson.api.RTopic;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.misc.CompletableFutureWrapper;

/**
 * A program that acquires and releases uncontended locks with a client that responds
 * immediately, so that only the work of this library is left. Run with
 * {@code -XX:TieredStopAtLevel=3} and the argument {@code cpu}, it prints the CPU time of
 * code that was compiled once.
 */
public final class FreeLocks {

	/** How many locks are counted before the one with planted work. */
	static final int SAMPLES = 3;

	private static final int SLICE = 500;

	private FreeLocks() {
	}

	/** Acquires the locks. */
	public static void main(String[] arguments) {
		boolean cpu = List.of(arguments).contains("cpu");
		// Under a debugger, a lock can take longer than the command timeout.
		Ticker ticker = cpu ? Ticker.system() : new WithoutHeartbeat(() -> 42, new TimerThread("timer"));
		LockRegistry registry = DefaultLockRegistry.builder(new RedissonLockStore(client(), "lock"))
			.instance("shop-1")
			.ticker(ticker)
			.build();
		if (cpu) {
			System.out.println(LongStream.range(0, 100).map((slice) -> cpuNanos(registry)).min().orElseThrow() / 1000.0
					+ " µs a lock");
		}
		else {
			// Otherwise, the next lock would also start the heartbeat.
			registry.acquire(LockRequest.of("held")).detach();
			lock(registry, SLICE);
			plantedWork();
			mark();
			for (int i = 0; i < SAMPLES; i++) {
				lock(registry, 1);
				mark();
			}
			lock(registry, 1);
			plantedWork();
			mark();
		}
		Runtime.getRuntime().halt(0);
	}

	/** The work between two calls of this method is counted. */
	private static void mark() {
	}

	/** Does what a careless change might add to each lock. */
	private static void plantedWork() {
		var ignored = "orders:order-4711".chars().filter(Character::isLetterOrDigit).toArray();
	}

	private static long cpuNanos(LockRegistry registry) {
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		long before = threads.getCurrentThreadCpuTime();
		lock(registry, SLICE);
		return (threads.getCurrentThreadCpuTime() - before) / SLICE;
	}

	private static void lock(LockRegistry registry, int times) {
		for (int i = 0; i < times; i++) {
			registry.acquire(LockRequest.of("orders", "order-4711")).close();
		}
	}

	private static RedissonClient client() {
		Config config = new Config();
		config.useSingleServer();
		String take = LockScript.TAKE.sha1();
		String heartbeat = LockScript.HEARTBEAT.sha1();
		String policy = LockScript.POLICY.sha1();
		String epoch = "1798236000000000";
		RScript scripts = proxy(RScript.class,
				(self, method,
						arguments) -> new CompletableFutureWrapper<Object>(take.equals(arguments[1])
								? (Object) 1_798_236_000_123_456L
								: heartbeat.equals(arguments[1]) ? List.of(epoch, "-", epoch, epoch)
										: policy.equals(arguments[1]) ? List.of("maxmemory_policy:noeviction") : 1L));
		RTopic topic = proxy(RTopic.class, (self, method, arguments) -> method.getName().equals("getChannelNames")
				? List.of("lock:grants:4480d815-d90e-4809-88df-a875633d3c94") : new CompletableFutureWrapper<>(1));
		return proxy(RedissonClient.class, (self, method, arguments) -> switch (method.getName()) {
			case "getConfig" -> config;
			case "getScript" -> scripts;
			case "getTopic" -> topic;
			default -> null;
		});
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

	/**
	 * A timeline whose periodic tasks do nothing. A heartbeat that finds a lease in the
	 * middle of {@code close()} releases it on the timer's thread, where instructions are
	 * not counted. Tasks are still scheduled, so that the cost of that is counted.
	 */
	private record WithoutHeartbeat(Ticker clock, Timeline timer) implements Timeline {

		@Override
		public long nanos() {
			return this.clock.nanos();
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			return this.timer.after(delayNanos, task);
		}

		@Override
		public Runnable every(long pauseNanos, Runnable task) {
			return this.timer.every(pauseNanos, NO_TASK);
		}

	}

}
