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
package dev.distributedlock.engine;

import java.util.Random;

import dev.distributedlock.LockRequest;

/**
 * The kinds of callers that compete for a lock. In all but the first, many calls keep
 * changing a lock while a few holders need renewals. Those arrive during a lull, in which
 * even a distant node can acquire the lock.
 */
public enum Traffic {

	/** Mostly exclusive locks. */
	MIXED,

	/** Readers, and hardly any writer. */
	READERS,

	/** A semaphore that is rarely exhausted. */
	PERMITS,

	/** Exclusive locks, for which callers wait only briefly. */
	IMPATIENT,

	/** A semaphore that is often exhausted, with enough holders to form groups. */
	MANY_PERMITS;

	/** Returns one of the kinds that all stores get. The last one is slow to simulate. */
	static Traffic any(Random random) {
		return (random.nextInt(3) == 0) ? MIXED : values()[random.nextInt(MANY_PERMITS.ordinal())];
	}

	/** Returns how many callers a node has at a time. Eight readers form a group. */
	int maxCallers() {
		return switch (this) {
			case READERS, MANY_PERMITS -> 24;
			case PERMITS -> 12;
			case MIXED, IMPATIENT -> 5;
		};
	}

	private boolean isLull(long now) {
		return this != MIXED && now / VirtualTime.MS % 12_000 < 1_500;
	}

	int gapMillis(int usualMax, long now, Random random) {
		return 1 + random.nextInt(isLull(now) ? 500 : usualMax);
	}

	int waitMillis(Random random) {
		return (random.nextInt(5) == 0) ? 0 : 20 + random.nextInt((this == IMPATIENT) ? 30 : 3000);
	}

	LockRequest mode(LockRequest exclusive, Random random) {
		return switch (this) {
			case MIXED -> switch (random.nextInt(12)) {
				case 0 -> exclusive.fair(true);
				case 1 -> exclusive.shared();
				case 2 -> exclusive.permits(2);
				default -> exclusive;
			};
			case READERS -> (random.nextInt(2000) == 0) ? exclusive : exclusive.shared();
			case PERMITS -> exclusive.permits(40);
			case IMPATIENT -> exclusive;
			case MANY_PERMITS -> exclusive.permits((random.nextInt(20) == 0) ? 36 : 40);
		};
	}

	int holdMillis(long now, Random random) {
		if (this != MIXED) {
			int usual = (this == MANY_PERMITS) ? 2_000 : 15;
			return random.nextInt((isLull(now) && (this == READERS || random.nextBoolean())) ? 25_000 : usual);
		}
		return random.nextInt((random.nextInt(25) == 0) ? 6000 : (random.nextInt(4) == 0) ? 1500 : 15);
	}

}
