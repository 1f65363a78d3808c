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
package dev.distributedlock.store.jdbc;

import java.time.Duration;

import javax.sql.DataSource;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.internal.concurrent.TimerThread;

/**
 * The parts that open and use the connections of a store, on real threads. The test's
 * clock lets connections expire, but does not move the deadline of a login.
 */
final class Workers implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	final CommandQueues queues = new CommandQueues();

	final TimerThread timer;

	final SessionSource sessions;

	final ConnectionOpener opener;

	final ConnectionWorkers workers;

	Workers(DataSource dataSource, int max, Ticker clock) {
		this.timer = new TimerThread("distributed-lock-jdbc-timer", clock);
		this.sessions = new SessionSource(dataSource, TIMEOUT, clock);
		this.opener = new ConnectionOpener(this.sessions, Duration.ZERO, this.timer,
				new DaemonThreads("distributed-lock-jdbc"));
		this.workers = new ConnectionWorkers(this.sessions, this.opener, this.queues::size, max, "locks", this.timer);
	}

	@Override
	public void close() {
		this.timer.close();
		this.workers.close();
		this.opener.close();
	}

}
