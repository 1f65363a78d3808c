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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.benchmarks.harness.ConnectionCounter.Connections;
import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.benchmarks.store.StoreUnderTest;

/**
 * Instances of an application in this JVM. They reach their store through a proxy, which
 * counts what they cost.
 */
final class Fleet implements AutoCloseable {

	private final List<OurApplication> instances = new ArrayList<>();

	private final ProxyProcess proxy;

	Fleet(StoreUnderTest store, int size) {
		this.proxy = new ProxyProcess(store.url(), Duration.ZERO);
		for (int i = 0; i < size; i++) {
			this.instances.add(store.startApplication(this.proxy.url()));
		}
	}

	List<LockRegistry> registries() {
		return this.instances.stream().map(OurApplication::registry).toList();
	}

	Connections connections() {
		return this.proxy.connections();
	}

	/** Returns what the instances cost during an activity. */
	Cost measure(Activity activity) throws InterruptedException {
		long bytes = this.proxy.traffic().bytes();
		Connections before = connections();
		long start = System.nanoTime();
		activity.run();
		Connections after = connections();
		return new Cost(this.proxy.traffic().bytes() - bytes, after.requests() - before.requests(),
				after.opened() - before.opened(), (System.nanoTime() - start) / 1e9);
	}

	/** Runs a task in several threads, and waits until all have finished. */
	static void inThreads(int count, Task task) throws InterruptedException {
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			threads.invokeAll(IntStream.range(0, count).<Callable<Boolean>>mapToObj((index) -> () -> {
				task.run(index);
				return true;
			}).toList()).forEach(StoreUnderTest::answer);
		}
		finally {
			threads.shutdownNow();
		}
	}

	@Override
	public void close() {
		try (this.proxy) {
			inThreads(this.instances.size(), (index) -> this.instances.get(index).close());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * What all instances together have cost.
	 *
	 * @param bytes the bytes in both directions
	 * @param requests the requests
	 * @param logins the new connections
	 * @param seconds the length of the measurement
	 */
	record Cost(double bytes, double requests, double logins, double seconds) {

	}

	/** What happens during a measurement. */
	interface Activity {

		void run() throws InterruptedException;

	}

	/** The work of one of several threads. */
	interface Task {

		void run(int index) throws InterruptedException;

	}

}
