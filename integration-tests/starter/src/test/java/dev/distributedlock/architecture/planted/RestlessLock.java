package dev.distributedlock.architecture.planted;

import java.time.Instant;
import java.util.function.LongSupplier;

import dev.distributedlock.architecture.planted.engine.OpenEngine;

/**
 * Planted: an API type that shows the engine, reads clocks and sleeps.
 */
public final class RestlessLock extends OpenEngine {

	private final LongSupplier clock = System::nanoTime;

	/**
	 * Planted.
	 * @return an internal type
	 */
	public OpenEngine engine() {
		return this;
	}

	Object use() throws InterruptedException {
		Thread.sleep(this.clock.getAsLong() - System.currentTimeMillis());
		return Instant.now().equals(Instant.EPOCH) ? this : new OpenEngine();
	}

}
