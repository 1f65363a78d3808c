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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Detects pauses of this process, which occur when it is suspended or the machine is
 * busy. Tests exclude that time when they check an upper bound on a duration.
 */
public final class Pauses {

	private static final long BEAT = TimeUnit.MILLISECONDS.toNanos(20);

	/** A longer gap between two heartbeats counts as a pause. */
	private static final long GAP = TimeUnit.MILLISECONDS.toNanos(60);

	private final ConcurrentLinkedQueue<long[]> gaps = new ConcurrentLinkedQueue<>();

	private volatile long lastBeat = System.nanoTime();

	/** Starts monitoring this process until it exits. */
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
				// The next heartbeat finds the same gap.
			}
		}
	}

	/**
	 * Returns how long something took, excluding the pauses of this process.
	 * @param start the {@link System#nanoTime()} at its start
	 * @param end the {@link System#nanoTime()} at its end
	 * @return the time
	 */
	public Duration timeWithout(long start, long end) {
		long time = end - start;
		if (time > GAP) {
			// A process that resumes after a pause may get here before the pause has been
			// detected.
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
