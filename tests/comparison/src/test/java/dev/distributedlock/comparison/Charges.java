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
package dev.distributedlock.comparison;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An idempotent service, whose subclasses declare the type of the result.
 *
 * @param <T> the type of the result
 */
abstract class Charges<T> {

	private Supplier<T> result;

	/**
	 * Asserts that a request and its retry run the method once, and get the same JSON.
	 */
	static <T> void assertReplayed(Charges<T> charges, Supplier<?> request, T result) {
		AtomicInteger runs = new AtomicInteger();
		charges.setResult(() -> {
			runs.incrementAndGet();
			return result;
		});
		UUID key = UUID.randomUUID();
		assertThat(charges.charge(key, request.get())).isSameAs(result);
		assertThat(json(charges.charge(key, request.get()))).isEqualTo(json(result));
		assertThat(runs).hasValue(1);
	}

	private static Object json(Object value) {
		return Comparison.JSON.readTree(Comparison.JSON.writeValueAsString(value));
	}

	void setResult(Supplier<T> result) {
		this.result = result;
	}

	@Transactional
	@Idempotent(name = "charges", key = "#key")
	public T charge(UUID key, Object request) {
		return this.result.get();
	}

	static class Strings extends Charges<String> {

	}

	record Money(BigDecimal amount, Currency currency, Optional<String> note) {
	}

}
