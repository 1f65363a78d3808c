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
package dev.distributedlock.autoconfigure;

import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.Safeguard;
import dev.distributedlock.store.LockStore;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Prepares the end of the registry, which is closed when its bean is destroyed. Holders
 * that the application does not wait for get time to finish while all beans still work.
 * Beans that may wait for other holders are destroyed before the registry.
 */
final class LockRegistryLifecycle implements SmartLifecycle {

	/** Missing if a test has replaced it with a mock. */
	private final @Nullable DefaultLockRegistry registry;

	private final ObjectProvider<LockStore> store;

	private final StartupLine line;

	private final ConfigurableApplicationContext context;

	private volatile boolean running;

	LockRegistryLifecycle(@Nullable DefaultLockRegistry registry, ObjectProvider<LockStore> store, StartupLine line,
			ConfigurableApplicationContext context) {
		this.registry = registry;
		this.store = store;
		this.line = line;
		this.context = context;
	}

	@Override
	public void start() {
		this.running = true;
		if (this.registry != null) {
			this.store.ifUnique(this.line::write);
		}
	}

	@Override
	public void stop() {
		if (!this.context.isClosed()) {
			// The context can be restarted.
			return;
		}
		this.running = false;
		if (this.registry != null) {
			try {
				DestructionOrder.workersFirst(this.context.getBeanFactory());
			}
			catch (RuntimeException | LinkageError ex) {
				new Safeguard("The lock registry may be closed before the executors that use it").failed(ex);
			}
			this.registry.awaitHolders();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean isPauseable() {
		// A paused context keeps its locks.
		return false;
	}

	@Override
	public int getPhase() {
		// Phases stop from high to low: web servers and listeners are near the maximum,
		// executors at half of it.
		return 0;
	}

}
