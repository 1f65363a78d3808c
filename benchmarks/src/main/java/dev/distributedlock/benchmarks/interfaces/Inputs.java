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

import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

/**
 * A set of keys and sizes. Optimizations are developed with {@link #TUNING} and confirmed
 * with {@link #HOLDOUT}.
 */
enum Inputs {

	/** Keys are numbers. */
	TUNING,

	/** Keys are UUIDs and long strings with non-ASCII characters, in alternation. */
	HOLDOUT;

	/** Returns a key that differs from those of all other numbers. */
	Object key(long number) {
		if (this == TUNING) {
			return number;
		}
		return (number % 2 == 0) ? new UUID(number * 0x9E3779B97F4A7C15L, number)
				: "tenants/z\u00fcrich-west/customers/" + number + "/subscriptions/current";
	}

	List<Object> keys(long number, int count) {
		return LongStream.range(number * count, (number + 1) * count).mapToObj(this::key).toList();
	}

	/** Returns the rows of an interface: one for each size. */
	List<Workload> workloads(Api api) {
		boolean tuning = this == TUNING;
		List<Integer> sizes = switch (api) {
			case KEYS -> tuning ? List.of(10, 100) : List.of(3, 60);
			case FLUX, FLOW -> tuning ? List.of(1000, 20_000) : List.of(300, 50_000);
			case IDEMPOTENT -> tuning ? List.of(2, 1000) : List.of(20, 300);
			default -> List.of(1);
		};
		return sizes.stream().map((size) -> new Workload(api, size, this)).toList();
	}

}
