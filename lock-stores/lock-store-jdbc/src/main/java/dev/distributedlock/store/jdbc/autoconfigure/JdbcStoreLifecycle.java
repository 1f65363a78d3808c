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
