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
package dev.distributedlock.store.jdbc.autoconfigure;

import dev.distributedlock.store.jdbc.JdbcLockStore;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Closes the store's idle connections while the context is stopped. An open socket
 * prevents a JVM checkpoint.
 */
final class JdbcStoreLifecycle implements SmartLifecycle {

	private final ConfigurableApplicationContext context;

	private final String storeName;

	private volatile @Nullable JdbcLockStore suspended;

	private volatile boolean running;

	JdbcStoreLifecycle(ConfigurableApplicationContext context, String storeName) {
		this.context = context;
		this.storeName = storeName;
	}

	@Override
	public void start() {
		this.running = true;
		JdbcLockStore store = this.suspended;
		if (store != null) {
			this.suspended = null;
			store.resume();
		}
	}

	@Override
	public void stop() {
		this.running = false;
		// At shutdown, the registry still needs the connections for its releases.
		if (!this.context.isClosed()
				&& this.context.getBeanFactory().getSingleton(this.storeName) instanceof JdbcLockStore store) {
			this.suspended = store;
			store.suspend();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		// Stops before the pool, which waits for borrowed connections to be returned.
		return 1;
	}

}
