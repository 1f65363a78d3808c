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
package dev.distributedlock.benchmarks.scenario;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.engine.LockRegistryBuilder;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.call.ReactiveLockTransactions;
import dev.distributedlock.interceptor.call.RowLocks;
import dev.distributedlock.interceptor.call.TransactionLockAdvisor;
import dev.distributedlock.interceptor.call.TransactionLockMeters;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.internal.hook.RequestThreads;
import dev.distributedlock.observation.LockMetrics;
import dev.distributedlock.store.memory.InMemoryLockStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.env.StandardEnvironment;

/**
 * Measures the cost of a call of a locked method without a network.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class AdviceBenchmark {

	/** A registry that has no overhead. */
	static final String FREE = "free";

	/** The same, with meters on a simple registry. */
	static final String FREE_WITH_METERS = "free+meters";

	/** The engine on the in-memory store. */
	static final String IN_MEMORY = "in-memory";

	/** The same, with meters. */
	static final String IN_MEMORY_WITH_METERS = "in-memory+meters";

	/**
	 * Calls the bean directly.
	 * @param plain the bean
	 * @return what the method returns
	 */
	@Benchmark
	public long direct(Plain plain) {
		return plain.bean.ofOrder(plain.order);
	}

	/**
	 * Calls the bean through a CGLIB proxy whose interceptor only proceeds.
	 * @param plain the bean
	 * @return what the method returns
	 */
	@Benchmark
	public long bareProxy(Plain plain) {
		return plain.proxy.ofOrder(plain.order);
	}

	/**
	 * Calls a method with a constant key.
	 * @param locked the bean
	 * @return what the method returns
	 */
	@Benchmark
	public long constantKey(Locked locked) {
		return locked.proxy.ofAll(locked.order);
	}

	/**
	 * Calls a method with the key {@code #order.id}.
	 * @param locked the bean
	 * @return what the method returns
	 */
	@Benchmark
	public long orderId(Locked locked) {
		return locked.proxy.ofOrder(locked.order);
	}

	/**
	 * Acquires the lock without advice, with a prepared request.
	 * @param locked the registry
	 * @return what the method returns
	 */
	@Benchmark
	public long registryAlone(Locked locked) {
		try (var lease = locked.registry.acquire(locked.request)) {
			return locked.order.id();
		}
	}

	/**
	 * The argument from which the key is derived.
	 *
	 * @param id the identity
	 */
	public record Order(long id) {
	}

	/** A bean whose methods do almost no work. */
	public static class Service {

		/**
		 * A method with one lock for all orders.
		 * @param order the order
		 * @return its id
		 */
		@DistributedLock(name = "orders")
		public long ofAll(Order order) {
			return order.id();
		}

		/**
		 * A method with a lock for each order.
		 * @param order the order
		 * @return its id
		 */
		@DistributedLock(name = "orders", key = "#order.id")
		public long ofOrder(Order order) {
			return order.id();
		}

	}

	/** The bean without locks. */
	@State(Scope.Benchmark)
	public static class Plain {

		private final Order order = new Order(4711);

		private final Service bean = new Service();

		private final Service proxy = proxy();

		private static Service proxy() {
			ProxyFactory factory = new ProxyFactory(new Service());
			factory.setProxyTargetClass(true);
			factory.addAdvice((MethodInterceptor) (invocation) -> invocation.proceed());
			return (Service) factory.getProxy();
		}

	}

	/** The bean with locks. */
	@State(Scope.Benchmark)
	public static class Locked {

		@Param({ FREE, FREE_WITH_METERS, IN_MEMORY, IN_MEMORY_WITH_METERS })
		String store = FREE;

		private final Order order = new Order(4711);

		private final LockRequest request = LockRequest.of("orders", 4711);

		private LockRegistry registry = new FreeLockRegistry();

		private Service proxy = new Service();

		/** Creates the registry and the proxy. */
		@Setup
		public void create() {
			this.registry = switch (this.store) {
				case FREE_WITH_METERS -> new FreeLockRegistry(meters());
				case IN_MEMORY -> registry();
				case IN_MEMORY_WITH_METERS -> registry(meters());
				default -> new FreeLockRegistry();
			};
			ProxyFactory factory = new ProxyFactory(new Service());
			factory.setProxyTargetClass(true);
			LockedMethodSource operations = new LockedMethodSource(new StandardEnvironment(),
					new StaticListableBeanFactory());
			factory.addAdvisor(new DistributedLockAdvisor(operations, () -> this.registry, () -> LockTransactions.NONE,
					() -> ReactiveLockTransactions.NONE, () -> {
						throw new IllegalStateException("There are no scheduled jobs");
					}, new TransactionLockAdvisor(operations, () -> {
						throw new IllegalStateException("There are no transactions");
					}, () -> RowLocks.NONE, () -> LockTransactions.NONE,
							() -> new LockSettings(LockOptions.NONE, Map.of()), () -> RequestThreads.Lookup.NONE,
							() -> LockTracer.NONE, () -> TransactionLockMeters.NONE, LockKeyDisplay.FINGERPRINT,
							System::nanoTime),
					0));
			this.proxy = (Service) factory.getProxy();
		}

		/** Stops the threads of the registry. */
		@TearDown
		public void close() {
			if (this.registry instanceof DefaultLockRegistry engine) {
				engine.close();
			}
		}

		private static LockRegistry registry(LockListener... listeners) {
			LockRegistryBuilder builder = DefaultLockRegistry.builder(new InMemoryLockStore());
			List.of(listeners).forEach(builder::listener);
			return builder.build();
		}

		private static LockMetrics meters() {
			LockMetrics metrics = new LockMetrics(() -> InMemoryLockStore.NAME, () -> List.of("orders"));
			metrics.bindTo(new SimpleMeterRegistry());
			return metrics;
		}

	}

}
