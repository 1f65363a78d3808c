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
package dev.distributedlock.store.kubernetes;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

import dev.distributedlock.Ticker;

/**
 * The time until which the API server has asked for no further requests. Thread-safe.
 */
final class Throttle {

	private static final long MIN_SECONDS = 1;

	/** The API server asks for 32 s at most. A proxy must not disable locks for days. */
	private static final long MAX_SECONDS = 300;

	private final Ticker clock;

	private long until;

	Throttle(Ticker clock) {
		this.clock = clock;
		this.until = clock.nanos();
	}

	/** Extends the pause if a response asks for one. */
	synchronized void observe(int status, HttpHeaders headers) {
		if (status == ApiResponse.TOO_MANY_REQUESTS || (status >= 500 && headers.map().containsKey("Retry-After"))) {
			long pause = Duration.ofSeconds(Math.max(MIN_SECONDS, Math.min(seconds(headers), MAX_SECONDS))).toNanos();
			this.until = this.clock.nanos() + Math.max(pause, remainingNanos());
		}
	}

	synchronized long remainingNanos() {
		return Math.max(0, this.until - this.clock.nanos());
	}

	private static long seconds(HttpHeaders headers) {
		String value = headers.firstValue("Retry-After").orElse("");
		try {
			return value.matches("\\d{1,18}") ? Long.parseLong(value)
					: Duration.between(date(headers.firstValue("Date").orElse("")), date(value)).toSeconds();
		}
		catch (DateTimeParseException ex) {
			return MIN_SECONDS;
		}
	}

	private static ZonedDateTime date(String text) {
		return ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME);
	}

}
