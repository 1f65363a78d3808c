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
package dev.distributedlock.observation;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.memory.InMemoryLockStore;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.cumulative.CumulativeCounter;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that locks are renewed no matter which application code blocks: listeners,
 * meters, observations and log appenders.
 */
@Tag("merge")
class BlockedCodeTests {

	private static final Duration LEASE = Duration.ofSeconds(4);

	/** Takes longer than a lease. */
	private static final int RENEWALS = 4;

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Test
	void locksAreKeptWhateverPartBlocks() {
		List<Instance> instances = Stream
			.of("waitStarted", "waitEnded", "acquired", "notAcquired", "renewed", "renewalFailed", "lost", "ended",
					"closedElsewhere", "onLost", "meter filter", "meter")
			.map(Instance::new)
			.toList();
		locksAreKept(instances);
	}

	@Test
	void locksAreKeptWhileTheLogBlocks() {
		Logger logger = (Logger) LoggerFactory.getLogger("dev.distributedlock");
		Instance instance = new Instance("log");
		UnsynchronizedAppenderBase<ILoggingEvent> appender = new UnsynchronizedAppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				instance.at("log");
			}

		};
		appender.start();
		logger.addAppender(appender);
		logger.setLevel(Level.TRACE);
		try {
			locksAreKept(List.of(instance));
		}
		finally {
			logger.setLevel(null);
			logger.detachAppender(appender);
		}
	}

	private static void locksAreKept(List<Instance> instances) {
		try {
			instances.forEach(Instance::work);
			Awaitility.await("renewals")
				.atMost(PATIENCE)
				.untilAsserted(() -> assertThat(instances).allSatisfy(Instance::assertRenewed));
			assertThat(instances).allSatisfy(Instance::assertKept);
		}
		finally {
			instances.forEach(Instance::close);
		}
	}

	/** An instance of an application, one part of which blocks. */
	private static final class Instance {

		private final String part;

		private final CountDownLatch reached = new CountDownLatch(1);

		private final CountDownLatch end = new CountDownLatch(1);

		private final Client store = new Client();

		private final DefaultLockRegistry registry;

		private final List<LockLease> kept = new ArrayList<>();

		private volatile boolean blocks;

		Instance(String part) {
			this.part = part;
			LockMetrics metrics = new LockMetrics(() -> "in-memory", List::of);
			metrics.bindTo(meters());
			LockListener listener = (LockListener) Proxy.newProxyInstance(getClass().getClassLoader(),
					new Class<?>[] { LockListener.class }, (proxy, method, arguments) -> {
						at(method.getName());
						return null;
					});
			this.registry = DefaultLockRegistry.builder(this.store)
				.commandTimeout(LEASE)
				.shutdownTimeout(Duration.ZERO)
				.listener(listener)
				.listener(metrics)
				.build();
			for (int i = 0; i < 3; i++) {
				this.kept.add(this.registry.acquire(LockRequest.of("kept", i).leaseTime(LEASE)).detach());
			}
		}

		private MeterRegistry meters() {
			MeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, Clock.SYSTEM) {

				@Override
				protected Counter newCounter(Meter.Id id) {
					return new CumulativeCounter(id) {

						@Override
						public void increment(double amount) {
							at("meter");
							super.increment(amount);
						}

					};
				}

			};
			meters.config().meterFilter(new MeterFilter() {

				@Override
				public Meter.Id map(Meter.Id id) {
					at("meter filter");
					return id;
				}

			});
			return meters;
		}

		/** Blocks the current thread if this is the part that blocks. */
		void at(String here) {
			if (this.blocks && this.part.equals(here)) {
				this.reached.countDown();
				try {
					this.end.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			}
		}

		/** Lets other callers do everything that is reported. */
		void work() {
			LockRequest taken = LockRequest.of("taken").leaseTime(LEASE);
			this.store.acquire(new AcquireCommand(taken.key(), "other", "elsewhere", Duration.ofMinutes(1), false))
				.toCompletableFuture()
				.join();
			this.blocks = true;
			start(() -> this.registry.acquire(LockRequest.of("free").leaseTime(LEASE)).close());
			start(() -> this.registry.acquireAsync(LockRequest.of("async").leaseTime(LEASE))
				.thenAccept(LockLease::closeAsync));
			start(() -> this.registry.tryAcquire(taken.waitTime(Duration.ofSeconds(1))));
			start(() -> {
				LockLease lost = this.registry
					.acquire(LockRequest.of("brief").leaseTime(Duration.ofMillis(100)).renew(false))
					.detach();
				lost.onLost((event) -> at("onLost"));
			});
			start(() -> this.registry.acquire(LockRequest.of(Client.UNRENEWABLE).leaseTime(LEASE)).detach());
			start(() -> {
				LockLease lease = this.registry.acquire(LockRequest.of("elsewhere").leaseTime(LEASE));
				start(lease::close);
			});
		}

		private static void start(Runnable call) {
			Thread thread = new Thread(() -> {
				try {
					call.run();
				}
				catch (DistributedLockException ex) {
					// Its part was blocked until the end of the test.
				}
			}, "caller");
			thread.setDaemon(true);
			thread.start();
		}

		void assertRenewed() {
			assertThat(this.reached.getCount()).as(this.part + " blocks").isZero();
			assertThat(this.kept).as(this.part)
				.allSatisfy((lease) -> assertThat(this.store.renewals(lease.key())).isGreaterThanOrEqualTo(RENEWALS));
		}

		void assertKept() {
			assertThat(this.kept).as(this.part).allMatch(LockLease::isValid);
		}

		void close() {
			this.end.countDown();
			this.kept.forEach(LockLease::closeAsync);
			this.registry.close();
			this.store.close();
		}

		@Override
		public String toString() {
			return this.part;
		}

	}

	/** A store whose client has a single thread, as most have. */
	private static final class Client extends DelegatingLockStore {

		static final String UNRENEWABLE = "unrenewable";

		private final ExecutorService thread = Executors.newSingleThreadExecutor();

		private final ConcurrentHashMap<LockKey, AtomicInteger> renewals = new ConcurrentHashMap<>();

		Client() {
			super(new InMemoryLockStore());
		}

		int renewals(LockKey key) {
			AtomicInteger count = this.renewals.get(key);
			return (count != null) ? count.get() : 0;
		}

		private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
			return CompletableFuture.supplyAsync(command, this.thread).thenCompose((answer) -> answer);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return send(() -> super.acquire(command));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return send(() -> {
				if (key.equals(LockRequest.of(UNRENEWABLE).key())) {
					return CompletableFuture.failedFuture(LockStoreException.retryable("planned by test"));
				}
				this.renewals.computeIfAbsent(key, (first) -> new AtomicInteger()).incrementAndGet();
				return super.renew(key, owner, token, lease);
			});
		}

		@Override
		public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
			return commands.stream()
				.map((command) -> renew(command.key(), command.owner(), command.token(), command.lease()))
				.toList();
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return send(() -> super.release(key, owner, token));
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return send(() -> super.exchange(previous, token, next));
		}

		@Override
		public void close() {
			this.thread.shutdown();
		}

	}

}
