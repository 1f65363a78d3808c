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

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The argument of an idempotent method.
 *
 * @param customer the customer
 * @param lines the lines
 */
record Order(String customer, List<Line> lines) {

	static Order withLines(int count) {
		return new Order("Pat",
				IntStream.range(0, count)
					.mapToObj((i) -> new Line(i, "product-" + i, i % 7, BigDecimal.valueOf(i, 2),
							LocalDate.of(2027, 1, 1 + i % 28)))
					.toList());
	}

	Receipt receipt(String key) {
		return new Receipt(key, this.customer, this.lines.size());
	}

	record Line(long id, String product, int quantity, BigDecimal price, LocalDate due) {

	}

	record Receipt(String key, String customer, int lines) {

	}

}
