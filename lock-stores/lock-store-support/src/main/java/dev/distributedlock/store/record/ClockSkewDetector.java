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
package dev.distributedlock.store.record;

import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.record.RecordSnapshot.Now;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the wall clock of this instance with the stamps of other instances, and
 * reports clock skew. Times are in microseconds. Confined to the thread of the
 * {@link RecordCalls}.
 */
final class ClockSkewDetector {

	private static final Logger logger = LoggerFactory.getLogger(RecordLockStore.class);

	private static final long TOLERANCE = TimeUnit.MINUTES.toMicros(1);

	/** How long skew is remembered after it was last observed. */
	private static final long MEMORY = TimeUnit.HOURS.toMicros(1);

	private final RandomGenerator random;

	/** Marks the stamps of this instance. */
	private final String id;

	private @Nullable String skew;

	private long skewAt;

	private boolean confirmed;

	ClockSkewDetector(RandomGenerator random) {
		this.random = random;
		this.id = "/" + HexFormat.of().toHexDigits(random.nextInt());
	}

	/** Returns a unique stamp that begins with a time of the wall clock. */
	String stamp(long wall) {
		return wall + this.id + Long.toHexString(this.random.nextLong());
	}

	/**
	 * Checks a stamp that is seen for the first time.
	 * @param instance the name of the instance to whose holder or waiter it belongs
	 * @param age its age by the wall clock of this instance
	 * @param maxAge the time since it was known not to exist
	 */
	void check(String stamp, String instance, long age, long maxAge, Now now) {
		if (age < -TOLERANCE) {
			report(describe(-age, "behind", instance), now);
		}
		else if (age - TOLERANCE > maxAge) {
			report(describe(age - maxAge, "ahead of", instance), now);
		}
		else if (age <= TOLERANCE && !stamp.contains(this.id)) {
			this.confirmed = true;
		}
	}

	private static String describe(long difference, String direction, String instance) {
		return "about " + Math.round((double) difference / TimeUnit.MINUTES.toMicros(1)) + " min " + direction
				+ " that of instance '" + instance + "'";
	}

	private void report(String found, Now now) {
		if (skew(now) == null) {
			// This thread also sends renewals, so it must not block on logging.
			new DaemonThreads("distributed-lock-clock-skew")
				.newThread(() -> logger.warn("The clock of this instance is {}. Locks with a minimum hold time and "
						+ "scheduled jobs may end early, and beyond 15 min a lock can have two holders. "
						+ "Next step: synchronize the clocks of all hosts", found))
				.start();
		}
		this.skew = found;
		this.skewAt = now.micros();
	}

	/** Describes the skew that was observed recently, {@code null} if there was none. */
	@Nullable String skew(Now now) {
		return (now.micros() - this.skewAt < MEMORY) ? this.skew : null;
	}

	/** Returns whether the clock has agreed with another one, and disagrees with none. */
	boolean isConfirmed(Now now) {
		return this.confirmed && skew(now) == null;
	}

}
