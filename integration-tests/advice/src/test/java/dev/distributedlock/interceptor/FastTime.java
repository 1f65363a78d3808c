package dev.distributedlock.interceptor;

import java.util.concurrent.CompletableFuture;

import dev.distributedlock.store.Timeline;
import dev.distributedlock.store.TimerThread;

/**
 * A clock on which a second lasts 50 milliseconds.
 */
final class FastTime implements Timeline {

	private static final int FACTOR = 20;

	private final TimerThread timer = new TimerThread("fast-time");

	@Override
	public long nanos() {
		return this.timer.nanos() * FACTOR;
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		return this.timer.after(delayNanos / FACTOR, task);
	}

	@Override
	public boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
		return this.timer.await(result, nanos / FACTOR);
	}

}
