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
package dev.distributedlock.internal;

import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.Ticker;

/**
 * Creates ids that are unique among all instances, on threads that must not block.
 * Thread-safe.
 */
public final class UniqueIds {

	/*-
	 * A secure random number may be read from a file, so only the constructor draws one.
	 * It distinguishes JVMs that start at the same instant.
	 *
	 * JVMs that are restored from one snapshot (CRaC, SnapStart) share that number, and
	 * the seed of ThreadLocalRandom. Each id therefore also depends on the current time.
	 * Two such JVMs create the same id only if both of their clocks agree, to the
	 * resolution of these clocks. Neither clock is enough: the monotonic one may continue
	 * from the snapshot, and the wall clock may not have been corrected yet.
	 */

	private final UUID seed;

	private final InstantSource clock;

	private final Ticker ticker;

	private final AtomicLong created = new AtomicLong();

	/** Creates an instance. This may block. */
	public UniqueIds() {
		this(UUID.randomUUID(), InstantSource.system(), Ticker.system());
	}

	UniqueIds(UUID seed, InstantSource clock, Ticker ticker) {
		this.seed = seed;
		this.clock = clock;
		this.ticker = ticker;
	}

	/**
	 * Creates an id without blocking.
	 * @return 32 hexadecimal digits
	 */
	public String next() {
		Instant now = this.clock.instant();
		long wall = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
		// The ticker may not have advanced since the previous id.
		long monotonic = this.ticker.nanos() + this.created.getAndIncrement();
		return HexFormat.of().toHexDigits(this.seed.getMostSignificantBits() ^ wall)
				+ HexFormat.of().toHexDigits(this.seed.getLeastSignificantBits() ^ monotonic);
	}

}
