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
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.DatabaseServer;

/**
 * A store with its server, and the rivals that lock there. Each rival can be opened
 * several times: as instances of an application, with connections of their own.
 */
public abstract class StoreUnderTest implements AutoCloseable {

	public static final String OURS = "ours";

	/** All names, in the order of their tables. */
	public static final String NAMES = "postgresql,mariadb,mongodb,etcd,zookeeper,kafka,rabbitmq,raft";

	/**
	 * The response timeout, which is long so that a slow machine does not abort a run.
	 */
	static final Duration PATIENCE = Duration.ofSeconds(30);

	/** What to close, the last opened first. */
	private final Deque<AutoCloseable> open = new ArrayDeque<>();

	/** Starts a server without connecting any client. */
	public static StoreUnderTest start(String name) throws Exception {
		return switch (name) {
			case "redis" -> new RedissonUnderTest();
			case "postgresql" -> new DatabaseUnderTest(DatabaseServer.POSTGRESQL, "timestamp(6)");
			case "mysql" -> new DatabaseUnderTest(DatabaseServer.MYSQL, "datetime(6)");
			case "mariadb" -> new DatabaseUnderTest(DatabaseServer.MARIADB, "datetime(6)");
			case "mongodb" -> new MongoUnderTest();
			case "etcd" -> new EtcdUnderTest();
			case "zookeeper" -> new ZooKeeperUnderTest();
			case "kafka" -> new KafkaUnderTest();
			case "rabbitmq" -> new RabbitUnderTest();
			case "raft" -> new RaftUnderTest();
			default -> throw new IllegalArgumentException("No store is named '" + name + "'. Available: " + NAMES);
		};
	}

	/** Returns the names of all rivals, ours first. */
	public abstract List<String> rivals();

	/** Opens an instance of an application that uses another library. */
	abstract Lock open(String rival) throws Exception;

	/** Opens an instance of our store. */
	public abstract LockStore open() throws Exception;

	/** Returns whether a new instance has to read a log before it responds. */
	public boolean isLog() {
		return false;
	}

	/**
	 * Returns whether a rival elects a leader, which takes seconds. It is then only
	 * measured when another instance takes over.
	 */
	public boolean isElection(String rival) {
		return false;
	}

	/** Opens an instance of an application that locks here. */
	public final Lock instance(String rival) throws Exception {
		// Every waiting thread must get the lock eventually.
		LockOptions patient = LockOptions.builder().waitTime(Duration.ofMinutes(10)).maxWaiting(0).build();
		return rival.equals(OURS) ? ours(open(), patient) : open(rival);
	}

	/** Opens an instance of an application that locks with this library. */
	final Lock ours(LockStore store, LockOptions options) {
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
