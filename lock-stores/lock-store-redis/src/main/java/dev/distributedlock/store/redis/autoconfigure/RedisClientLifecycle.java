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
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.Ticker;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.redis.ManagedStore;
import dev.distributedlock.store.redis.RecoveryOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Closes the connections for locks while the context is stopped, as a JVM checkpoint
 * requires. They stay open while a lock is held or awaited, and are reopened by the next
 * command.
 */
final class RedisClientLifecycle implements SmartLifecycle {

	private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long DRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final ObjectProvider<LockMonitor> registries;

	private final ConfigurableApplicationContext context;

	private final Duration timeout;

	private volatile @Nullable ManagedStore store;

	/** Disconnects again after locks were used in a stopped context. */
	private volatile @Nullable Thread watcher;

	private volatile boolean running;

	RedisClientLifecycle(ObjectProvider<LockMonitor> registries, ConfigurableApplicationContext context,
			Duration timeout) {
		this.registries = registries;
		this.context = context;
		this.timeout = timeout;
	}

	/** Sets the store, which is only created if the application needs it. */
	void manage(ManagedStore store) {
		this.store = store;
	}

	/** Returns the number of recoveries, without causing the store to be created. */
	long recoveries(RecoveryOutcome outcome) {
		ManagedStore managed = this.store;
		return (managed != null) ? managed.store().recoveries(outcome) : 0;
	}

	@Override
	public synchronized void start() {
		ManagedStore stopped = (this.watcher != null) ? this.store : null;
		this.watcher = null;
		this.running = true;
		if (stopped != null) {
			// Otherwise the first acquisition would spend its time connecting.
			Throwable ignored = StoreProbe.problem(stopped.store(), this.timeout);
		}
	}

	@Override
	public synchronized void stop() {
		this.running = false;
		ManagedStore managed = this.store;
		if (managed == null || this.context.isClosed()) {
			return;
		}
		List<LockMonitor> monitors = this.registries.stream().toList();
		Ticker clock = Ticker.system();
		long end = clock.nanos() + this.timeout.toNanos();
		// An asynchronous release may still be in flight.
		while (isUnused(monitors) && !managed.disconnect() && clock.nanos() - end < 0) {
			LockSupport.parkNanos(DRAIN_NANOS);
		}
		Thread thread = new DaemonThreads("distributed-lock-redis-stopped").newThread(() -> {
			do {
				LockSupport.parkNanos(CHECK_NANOS);
			}
			while (disconnectIfStopped(managed, monitors));
		});
		this.watcher = thread;
		thread.start();
	}

	private synchronized boolean disconnectIfStopped(ManagedStore managed, List<LockMonitor> monitors) {
		boolean stopped = this.watcher == Thread.currentThread() && !this.context.isClosed();
		if (stopped && isUnused(monitors)) {
			managed.disconnect();
		}
		return stopped;
	}

	private static boolean isUnused(List<LockMonitor> monitors) {
		return monitors.stream().allMatch((locks) -> locks.held().isEmpty() && locks.waiting().isEmpty());
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean isPauseable() {
		// The test context framework pauses contexts between test classes.
		return false;
	}

	@Override
	public int getPhase() {
		// Stops after the registry, and after everything that acquires locks.
		return -1;
	}

}
