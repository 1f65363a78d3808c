package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Notices when this process stands still, because it was stopped or the machine is busy.
 * Tests do not count that time if something must not take too long.
 */
public final class Pauses {

	private static final long BEAT = TimeUnit.MILLISECONDS.toNanos(20);

	/** A longer time between two beats is a pause. */
	private static final long GAP = TimeUnit.MILLISECONDS.toNanos(60);

	private final ConcurrentLinkedQueue<long[]> gaps = new ConcurrentLinkedQueue<>();

	private volatile long lastBeat = System.nanoTime();

	/** Starts to watch this process, until it ends. */
	public Pauses() {
		Thread thread = new Thread(this::beat, "pauses");
		thread.setDaemon(true);
		thread.start();
	}

	private void beat() {
		while (true) {
			try {
				LockSupport.parkNanos(BEAT);
				long now = System.nanoTime();
				if (now - this.lastBeat > GAP) {
					this.gaps.add(new long[] { this.lastBeat, now });
				}
				this.lastBeat = now;
			}
			catch (OutOfMemoryError ex) {
				// The next beat finds the same gap.
			}
		}
	}

	/**
	 * Returns how long something took, without the pauses of this process.
	 * @param start the {@link System#nanoTime()} at its start
	 * @param end the {@link System#nanoTime()} at its end
	 * @return the time
	 */
	public Duration timeWithout(long start, long end) {
		long time = end - start;
		if (time > GAP) {
			// A process that goes on after a pause may come here before it has noticed.
			while (this.lastBeat - end < 0) {
				Thread.onSpinWait();
			}
			for (long[] gap : this.gaps) {
				time -= Math.max(0, Math.min(end, gap[1]) - Math.max(start, gap[0]));
			}
		}
		return Duration.ofNanos(time);
	}

}
