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
package dev.distributedlock.live;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Description of recent lock events of this instance. Durations and times are written as
 * ISO-8601 strings.
 *
 * @param instance the name of this instance, {@code null} if it has none
 * @param time the current time of this instance, from which a client can derive the clock
 * offset
 * @param last the number of the last event so far, from which the next request continues;
 * a smaller number than before means that the instance was restarted
 * @param events the events, oldest first
 */
record LockEventsDescriptor(@Nullable String instance, Instant time, long last,
		List<EventDescriptor> events) implements OperationResponseBody {

	/**
	 * Description of an event.
	 *
	 * @param number the sequence number, 1 for the first event since startup
	 * @param at when it happened
	 * @param type {@code acquired}, {@code released}, {@code lost}, {@code not_acquired},
	 * {@code skipped} if the lock was busy and the wait time was zero, or
	 * {@code stale_write} if a resource has rejected a write because a later holder had
	 * written to it
	 * @param name the name of the lock
	 * @param key the key of the lock or its fingerprint
	 * @param token the fencing token, {@code null} if the lock was not acquired
	 * @param waited the time from the call to its outcome, {@code null} for events after
	 * the acquisition
	 * @param held the time from the grant to its release, {@code null} for other events
	 * @param detail where the grant came from: {@code store}, {@code queue} or
	 * {@code handed_over}; why the lock was lost or not acquired; or {@code unconfirmed}
	 * if the store did not confirm the release; {@code null} if there is nothing to add
	 */
	public record EventDescriptor(long number, Instant at, String type, String name, String key, @Nullable Long token,
			@Nullable Duration waited, @Nullable Duration held, @Nullable String detail) {
	}

}
