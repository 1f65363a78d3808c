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

import java.util.Objects;

import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.actuate.endpoint.LocksEndpoint;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.lang.Nullable;

/**
 * {@link Endpoint @Endpoint} that shows the recent lock events of this instance. Keys are
 * shown as in the {@link LocksEndpoint}.
 */
@Endpoint(id = "lockevents", defaultAccess = Access.READ_ONLY)
// Spring Boot 3 recognizes optional parameters only by Spring's deprecated @Nullable.
@SuppressWarnings("deprecation")
final class LockEventsEndpoint {

	private final LockEventRing ring;

	private final @Nullable String instance;

	private final Show showValues;

	/**
	 * Creates an endpoint.
	 * @param ring provides the events
	 * @param instance the name of this instance, or {@code null} if it has none
	 * @param showValues when to show keys
	 */
	LockEventsEndpoint(LockEventRing ring, @Nullable String instance, Show showValues) {
		this.ring = Objects.requireNonNull(ring, "'ring' must not be null");
		this.instance = instance;
		this.showValues = Objects.requireNonNull(showValues, "'showValues' must not be null");
	}

	/**
	 * Returns the events that follow the given sequence number.
	 * @param after the sequence number of the last known event, {@code null} for all
	 * retained events
	 * @return the events
	 */
	@ReadOperation
	public LockEventsDescriptor events(@Nullable Long after) {
		return events(after, this.showValues.isShown(true));
	}

	LockEventsDescriptor events(@Nullable Long after, boolean showKeys) {
		return this.ring.after((after != null) ? after : 0, this.instance,
				(showKeys) ? LockKeyDisplay.PLAIN : LockKeyDisplay.FINGERPRINT);
	}

}
