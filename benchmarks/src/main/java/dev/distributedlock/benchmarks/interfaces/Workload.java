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
package dev.distributedlock.benchmarks.interfaces;

/**
 * A row of the tables.
 *
 * @param api the interface
 * @param size the keys, elements or order lines of a call; 1 if it has no size
 * @param inputs the source of the keys
 */
record Workload(Api api, int size, Inputs inputs) {

	private static final int ELEMENTS_PER_LOCK = 200;

	private static final int LINES_PER_LOCK = 25;

	String label() {
		return this.api.label() + ((this.size > 1) ? "-" + this.size : "");
	}

	/** Returns what the cost of a call is divided by: the elements of a stream, or 1. */
	int units() {
		return (this.api == Api.FLUX || this.api == Api.FLOW) ? this.size : 1;
	}

	/** Returns the number of locks that a call holds. */
	int locks() {
		return (this.api == Api.KEYS) ? this.size : 1;
	}

	/** Returns how many calls take roughly as long as a number of single locks. */
	int scale(int calls) {
		int weight = switch (this.api) {
			case FLUX, FLOW -> this.size / ELEMENTS_PER_LOCK;
			case IDEMPOTENT -> this.size / LINES_PER_LOCK;
			default -> this.size;
		};
		return Math.max(1, calls / Math.max(1, weight));
	}

}
