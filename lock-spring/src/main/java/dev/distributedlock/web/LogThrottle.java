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
package dev.distributedlock.web;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;

/** Allows one log message a minute for each subject. Thread-safe. */
final class LogThrottle {

	private static final long WINDOW = TimeUnit.MINUTES.toNanos(1);

	/** Limits the log and the memory if lock names are mistakenly built at runtime. */
	private static final int MAX_SUBJECTS = 20;

	private final Ticker ticker;

	private final Set<String> logged = new HashSet<>();

	private long windowStart;

	LogThrottle(Ticker ticker) {
		this.ticker = ticker;
	}

	synchronized boolean tryAcquire(String subject) {
		long now = this.ticker.nanos();
		if (this.logged.isEmpty() || now - this.windowStart >= WINDOW) {
			this.logged.clear();
			this.windowStart = now;
		}
		return this.logged.size() < MAX_SUBJECTS && this.logged.add(subject);
	}

}
