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

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Pauses one statement before it is prepared. Unlike a locked row, this starts no
 * timeout.
 */
final class PausingDataSource extends DelegatingDataSource {

	private final AtomicBoolean armed = new AtomicBoolean();

	private volatile CountDownLatch paused = new CountDownLatch(1);

	private volatile CountDownLatch resumed = new CountDownLatch(1);

	PausingDataSource(DataSource target) {
		super(target);
	}

	/** Sends an asynchronous command, and returns when its worker is paused. */
	void pauseFirstStatementOf(Runnable command) {
		this.paused = new CountDownLatch(1);
		this.resumed = new CountDownLatch(1);
		this.armed.set(true);
		command.run();
		Database.await(this.paused);
	}

	void resume() {
		this.resumed.countDown();
	}

	@Override
	public Connection getConnection() throws SQLException {
		return ObservedDataSource.observe(super.getConnection(), (sql) -> {
			if (this.armed.getAndSet(false)) {
				this.paused.countDown();
				Database.await(this.resumed);
			}
		});
	}

}
