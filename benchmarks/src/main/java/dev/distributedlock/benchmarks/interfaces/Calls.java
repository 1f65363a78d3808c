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

import org.jspecify.annotations.Nullable;

/**
 * The calls of one side.
 */
interface Calls {

	/** Returns the call of a row. */
	Call of(Workload workload);

	/** Returns a call of a method that returns its key. */
	static Call returningKey(Inputs inputs, KeyedMethod method) {
		return (number, thread) -> {
			Object key = inputs.key(number);
			Call.expect(key, method.call(key, number));
		};
	}

	/** Returns a call of a method that always has the same result. */
	static Call returning(Object result, Inputs inputs, KeyedMethod method) {
		return (number, thread) -> Call.expect(result, method.call(inputs.key(number), number));
	}

	/** Returns a call of an idempotent method. */
	static Call paying(Workload workload, Payment payment) {
		Order order = Order.withLines(workload.size());
		return (number, thread) -> {
			String key = workload.inputs().key(number).toString();
			Call.expect(order.receipt(key), payment.pay(key, order));
		};
	}

	@FunctionalInterface
	interface KeyedMethod {

		@Nullable Object call(Object key, long number) throws Exception;

	}

	@FunctionalInterface
	interface Payment {

		Order.Receipt pay(String key, Order order) throws Exception;

	}

}
