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

/**
 * How urgent a {@link SqlCall} is. Less urgent calls leave workers free for the others.
 */
enum Urgency {

	RENEWAL(0), LANE_RENEWAL(1), RELEASE(1), LOOKUP(1), ATTEMPT(2);

	private final int spared;

	Urgency(int spared) {
		this.spared = spared;
	}

	/** Returns the number of workers that such a call leaves free. */
	int spared() {
		return this.spared;
	}

	boolean isRenewal() {
		return this == RENEWAL || this == LANE_RENEWAL;
	}

}
