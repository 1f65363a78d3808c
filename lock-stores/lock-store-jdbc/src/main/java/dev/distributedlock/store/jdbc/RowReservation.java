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
package dev.distributedlock.store.jdbc;

import java.util.concurrent.TimeUnit;

/**
 * A note in the row of a lock that an instance keeps losing conflicts. While it is in
 * effect, all instances {@linkplain RowTurns take turns}. It has no influence on who
 * holds the lock.
 *
 * @param address identifies the instance, whose next write removes the note
 * @param since the database clock when it was made, in µs
 */
record RowReservation(String address, long since) {

	/** Limits the effect if the instance never writes. */
	private static final long MICROS = TimeUnit.SECONDS.toMicros(3);

	boolean isInEffect(long now) {
		return Math.abs(now - this.since) < MICROS;
	}

}
