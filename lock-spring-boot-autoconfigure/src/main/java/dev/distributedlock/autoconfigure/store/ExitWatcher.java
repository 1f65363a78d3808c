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
package dev.distributedlock.autoconfigure.store;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Lets the JVM exit although the store's client has threads that cannot be configured as
 * daemon threads. When no other threads keep the JVM alive, it closes the context, as the
 * shutdown hook would. The exit code does not change.
 */
public final class ExitWatcher implements SmartInitializingSingleton, DisposableBean {

	private static final String MARK = " (distributed-lock)";

	/** The thread with which the launcher waits after {@code main} has returned. */
	private static final String LAUNCHER = "DestroyJavaVM";

	/** One scan can miss a thread that is started by another one just before it ends. */
	private static final int SCANS = 3;

	private static final long SCAN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private final ConfigurableApplicationContext context;

	private final Pattern ignored;

	private final Thread thread = new DaemonThreads("distributed-lock-exit").newThread(this::watch);

	/**
	 * Creates a watcher.
	 * @param context the context that owns the client
	 * @param clientThreads a regular expression for the names of the client's threads. It
	 * must leave out one kind of thread, so that a client of the application still keeps
	 * the JVM alive. The store {@linkplain #markCurrentThread() marks} its own threads of
	 * that kind
	 */
	public ExitWatcher(ConfigurableApplicationContext context, String clientThreads) {
		this.context = context;
		this.ignored = Pattern.compile(clientThreads + "|.*" + Pattern.quote(MARK) + "|" + LAUNCHER + ".*");
	}

	/** Declares that the current thread belongs to the store's own client. */
	public static void markCurrentThread() {
		Thread current = Thread.currentThread();
		if (!current.getName().endsWith(MARK)) {
			current.setName(current.getName() + MARK);
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.thread.start();
	}

	private void watch() {
		try {
			int scans = 0;
			while (scans < SCANS) {
				scans = awaitApplicationThreads() ? 0 : scans + 1;
				LockSupport.parkNanos(SCAN_INTERVAL_NANOS);
				if (Thread.currentThread().isInterrupted()) {
					return;
				}
			}
			LoggerFactory.getLogger(ExitWatcher.class)
				.info("Closing the application context, because only the lock client keeps the JVM alive. To keep running, set spring.main.keep-alive=true");
			Thread closing = new Thread(this.context::close, "distributed-lock-context-close");
			// The JVM must not exit between the client and the remaining beans.
			closing.setDaemon(false);
			closing.start();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Waits for the application's threads, and returns whether it was still running. */
	private boolean awaitApplicationThreads() throws InterruptedException {
		List<Thread> threads = Thread.getAllStackTraces().keySet().stream().filter((it) -> !it.isDaemon()).toList();
		boolean running = threads.stream().noneMatch((it) -> it.getName().startsWith(LAUNCHER));
		for (Thread other : threads) {
			// With a timeout, because a client's thread is marked only after it has
			// started.
			while (other.isAlive() && !this.ignored.matcher(other.getName()).matches()) {
				running = true;
				TimeUnit.SECONDS.timedJoin(other, 1);
			}
			running |= !other.isAlive();
		}
		return running;
	}

	@Override
	public void destroy() {
		this.thread.interrupt();
	}

}
