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
 * One call of a row, which fails unless its result is correct.
 */
@FunctionalInterface
interface Call {

	/**
	 * Makes the call, and waits for its result.
	 * @param number a number that no other call has, from which the key is derived
	 * @param thread the index of the calling thread
	 */
	void run(long number, int thread) throws Exception;

	static void expect(Object expected, @Nullable Object result) {
		if (!expected.equals(result)) {
			throw new IllegalStateException("A call returned " + result + " instead of " + expected);
		}
	}

}
