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

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.distributedlock.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * The one limit on how long startup waits for relational databases. Thread-safe.
 */
public final class DatabaseWait implements SmartLifecycle, DisposableBean {

	/*-
	 * Pools and drivers may wait indefinitely, so the work runs on another thread. The time
	 * that is spent on work which fails or does not end is deducted from the wait for all
	 * later work. Successful work is not counted: a slow database is not an outage.
	 *
	 * If the database is not required, the work continues after the wait, so a database that
	 * wakes up late still gets its tables. Later work on that data source queues behind it.
	 *
	 * The caller is usually creating a bean, and holds Spring's singleton lock. A data source
	 * that creates a bean on first use needs that lock, so the calling thread prepares it. If
	 * the work is blocked nevertheless, the wait is postponed until the lifecycle starts, when
	 * no lock is held.
	 */

	private static final Logger logger = LoggerFactory.getLogger(DatabaseWait.class);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

	/** Suffices for a healthy database after another one has used up the wait. */
	private static final Duration MIN_WAIT = Duration.ofSeconds(1);

	private final Ticker ticker = Ticker.system();

	private final Duration shortWait;

	private final Duration longWait;

	private final BooleanSupplier blocksBeanCreation;

	private final Set<DataSource> connected = ConcurrentHashMap.newKeySet();

	private final Map<DataSource, DatabaseTask> latest = new ConcurrentHashMap<>();

	private final Queue<DatabaseTask> tasks = new ConcurrentLinkedQueue<>();

	private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();

	private final AtomicLong lostNanos = new AtomicLong();

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile boolean running;

	/**
	 * Creates the wait.
	 * @param blocksBeanCreation whether other threads may be unable to create a bean
	 * until further beans, which may use the database, have been created on this one
	 */
	DatabaseWait(Duration shortWait, Duration longWait, BooleanSupplier blocksBeanCreation) {
		this.blocksBeanCreation = blocksBeanCreation;
		this.shortWait = shortWait;
		this.longWait = longWait;
	}

	/**
	 * Runs work on another thread, and waits for it for a limited time. The data sources
	 * of the application that it uses must be {@linkplain #prepare prepared}.
	 * @param source the data source of the work
	 * @param feature what needs the database
	 * @param failFast whether the database is required, which selects the longer wait
	 * @param work the work
	 * @param onFailure throws or returns the result if the work fails. With
	 * {@code failFast}, it gets a {@link TimeoutException} at the end of the wait
	 * @return {@code AVAILABLE} if the work has succeeded, {@code PENDING} if it
	 * continues, or else the result of {@code onFailure}
	 */
	public StartupDatabase run(DataSource source, String feature, boolean failFast, Runnable work,
			Function<Throwable, StartupDatabase> onFailure) {
		DatabaseTask previous = this.latest.get(source);
		boolean queued = previous != null && !previous.isDone();
		DatabaseTask task = new DatabaseTask(work, queued ? previous : null);
		this.tasks.add(task);
		task.start();
		this.latest.put(source, task);
		return await(new Waiting(task, feature, failFast, onFailure), queued ? Duration.ZERO : MIN_WAIT);
	}

	/**
	 * Like {@link #run}, for work that needs the thread-locals of the caller. Only an
	 * interrupt can end it.
	 */
	StartupDatabase runHere(String feature, boolean failFast, Runnable work,
			Function<Throwable, StartupDatabase> onFailure) {
		return await(new Waiting(runHere(work, failFast), feature, failFast, onFailure), Duration.ZERO);
	}

	private DatabaseTask runHere(Runnable work, boolean failFast) {
		DatabaseTask task = new DatabaseTask(work, null);
		long start = this.ticker.nanos();
		task.runHere(Collections.max(List.of(left(failFast), this.shortWait)));
		this.lostNanos.addAndGet(task.hasFailed() ? this.ticker.nanos() - start : 0);
		return task;
	}

	/**
	 * Lets a data source create the beans that it needs on the calling thread. Another
	 * thread could wait for them while it starts the pool, and deadlock with the next
	 * query of this one. A failure is left to the work.
	 * @param source a data source that work is about to use
	 * @param failFast whether the database is required, which selects the longer wait
	 */
	public void prepare(DataSource source, boolean failFast) {
		try {
			// This call reaches the target of a proxy, and does not connect.
			source.isWrapperFor(DatabaseWait.class);
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The data source has no target yet", ex);
		}
		if (this.blocksBeanCreation.getAsBoolean() && this.connected.add(source)) {
			runHere(() -> TableChecks.connect(source), failFast);
		}
	}

	private StartupDatabase await(Waiting waiting, Duration min) {
		DatabaseTask task = waiting.task();
		long start = this.ticker.nanos();
		Throwable failure;
		try {
			if (poll(task, Collections.max(List.of(left(waiting.failFast()), min)))) {
				return StartupDatabase.AVAILABLE;
			}
			if (task.isBlockedByCurrentThread()) {
				return postpone(waiting);
			}
			if (!waiting.failFast()) {
				this.lostNanos.addAndGet(this.ticker.nanos() - start);
				return continueWithout(waiting);
			}
			failure = new TimeoutException("It has not responded within " + this.longWait.toSeconds() + "s");
		}
		catch (ExecutionException ex) {
			failure = Objects.requireNonNull(ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			failure = new TimeoutException("The wait for it was interrupted");
		}
		task.cancel();
		this.lostNanos.addAndGet(this.ticker.nanos() - start);
		return waiting.onFailure().apply(failure);
	}

	/**
	 * A JVM with little CPU time needs longer than the limit to load a driver, so the
	 * wait goes on while classes are being loaded, as in {@link StartupRetry}.
	 */
	private boolean poll(DatabaseTask task, Duration limit) throws ExecutionException, InterruptedException {
		long start = this.ticker.nanos();
		long end = limit.toNanos();
		long classes = StartupRetry.loadedClasses();
		for (long waited = 0; waited < end; waited = this.ticker.nanos() - start) {
			if (task.await(POLL_INTERVAL) || task.isBlockedByCurrentThread()) {
				break;
			}
			if (StartupRetry.loadedClasses() - classes >= StartupRetry.MIN_CLASSES
					&& waited < StartupRetry.LIMIT.toNanos()) {
				classes = StartupRetry.loadedClasses();
				end = Math.max(end, this.ticker.nanos() - start + MIN_WAIT.toNanos());
			}
		}
		return task.await(Duration.ZERO);
	}

	private Duration left(boolean failFast) {
		return (failFast ? this.longWait : this.shortWait).minusNanos(this.lostNanos.get());
	}

	private StartupDatabase postpone(Waiting waiting) {
		if (this.running) {
			waiting.task().detach(waiting.feature(), this.longWait);
		}
		else {
			this.postponed.add(() -> await(waiting, Duration.ZERO));
		}
		return StartupDatabase.PENDING;
	}

	private StartupDatabase continueWithout(Waiting waiting) {
		if (this.warned.compareAndSet(false, true)) {
			logger.warn("Startup continues without the database for {}, which has not responded within {}s. Unless it "
					+ "responds within another {}s, missing tables are not created before the next startup, and "
					+ "tables are checked when they are first used", waiting.feature(), this.shortWait.toSeconds(),
					this.longWait.toSeconds());
		}
		waiting.task().detach(waiting.feature(), this.longWait);
		return StartupDatabase.PENDING;
	}

	@Override
	public void start() {
		this.running = true;
		for (Runnable wait = this.postponed.poll(); wait != null; wait = this.postponed.poll()) {
			wait.run();
		}
	}

	@Override
	public void stop() {
		this.running = false;
		this.tasks.forEach(DatabaseTask::cancel);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		// Starts before anything that may use a table.
		return Integer.MIN_VALUE;
	}

	/** A context that fails to start is not stopped. */
	@Override
	public void destroy() {
		stop();
	}

	private record Waiting(DatabaseTask task, String feature, boolean failFast,
			Function<Throwable, StartupDatabase> onFailure) {
	}

}
