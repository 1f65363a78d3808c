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
package dev.distributedlock.benchmarks.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.DatabaseServer;

/**
 * A store with its server, and the rivals that lock there. Each rival can be opened
 * several times: as instances of an application, with connections of their own.
 */
public abstract class StoreUnderTest implements AutoCloseable {

	public static final String OURS = "ours";

	/** All names, for messages. */
	private static final String NAMES = "redis,postgresql,mysql,mariadb,mongodb,etcd,zookeeper,consul,kubernetes";

	/**
	 * The response timeout, which is long so that a slow machine does not abort a run.
	 */
	static final Duration PATIENCE = Duration.ofSeconds(30);

	/** What to close, the last opened first. */
	private final Deque<AutoCloseable> open = new ArrayDeque<>();

	/**
	 * Starts a server without connecting any client.
	 * @param commitDelay the time to add to each commit, except on Redis and Kubernetes
	 */
	public static StoreUnderTest start(String name, Duration commitDelay) throws Exception {
		return switch (name) {
			case "redis" -> new RedissonUnderTest();
			case "postgresql" -> new DatabaseUnderTest(DatabaseServer.POSTGRESQL, "timestamp(6)", commitDelay);
			case "mysql" -> new DatabaseUnderTest(DatabaseServer.MYSQL, "datetime(6)", commitDelay);
			case "mariadb" -> new DatabaseUnderTest(DatabaseServer.MARIADB, "datetime(6)", commitDelay);
			case "mongodb" -> new MongoUnderTest(commitDelay);
			case "etcd" -> new EtcdUnderTest(commitDelay);
			case "zookeeper" -> new ZooKeeperUnderTest(commitDelay);
			case "consul" -> new ConsulUnderTest(commitDelay);
			case "kubernetes" -> new KubernetesUnderTest();
			default -> throw new IllegalArgumentException("No store is named '" + name + "'. Available: " + NAMES);
		};
	}

	/** Returns the address of the server, in the form that its clients accept. */
	public abstract String url();

	/** Returns the rivals that users of this store would most likely choose instead. */
	public abstract List<String> peers();

	/** Opens an instance of an application that uses another library. */
	protected abstract Lock open(String rival, String url) throws Exception;

	/**
	 * Starts an application whose starter connects to this store, with default settings.
	 * The caller closes it.
	 */
	public abstract OurApplication startApplication(String url);

	/** Opens an instance of our store. */
	protected abstract LockStore openStore(String url) throws Exception;

	/**
	 * Returns the time of a small write without the network, or NaN if it needs no disk.
	 */
	public double measureCommitMicros() throws Exception {
		return Double.NaN;
	}

	/** Returns how long a rival keeps the server busy after its last call. */
	public Duration pauseAfter(String rival) {
		return Duration.ZERO;
	}

	/** Opens an instance of an application; this library gets the given wait time. */
	public final Lock instance(String rival, String url, Duration waitTime) throws Exception {
		return rival.equals(OURS) ? ours(openStore(url), LockOptions.builder().waitTime(waitTime).build())
				: open(rival, url);
	}

	/** Opens an instance of an application that locks with this library. */
	private Lock ours(LockStore store, LockOptions options) {
		LockRegistry registry = closing(
				DefaultLockRegistry.builder(closing(store)).settings(new LockSettings(options, Map.of())).build());
		return (key) -> {
			LockLease lease = registry.acquire(LockRequest.of("orders", key));
			return lease::close;
		};
	}

	/** Closes something together with this store. */
	public final <T extends AutoCloseable> T closing(T opened) {
		this.open.push(opened);
		return opened;
	}

	/** Waits for a response. */
	public static <T> T answer(Future<T> future) {
		try {
			return future.get();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException(ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public final void close() throws Exception {
		for (AutoCloseable opened : this.open) {
			opened.close();
		}
	}

}
