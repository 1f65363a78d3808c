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
package dev.distributedlock.engine;

import java.util.Queue;
import java.util.Random;

import org.jspecify.annotations.Nullable;

/**
 * Errors that are planted where the engine allocates memory: where it calls other code
 * and, with changed sources, inside events.
 */
final class Faults {

	private static @Nullable Random random;

	private static int planted;

	private Faults() {
	}

	/** Starts planting errors. */
	static void begin(long seed) {
		random = new Random(seed);
		planted = 0;
	}

	/** Stops planting errors and returns their number. */
	static int end() {
		random = null;
		return planted;
	}

	/** Called when an event is about to add an effect. */
	static Queue<Runnable> at(Queue<Runnable> effects) {
		maybe(200);
		return effects;
	}

	/** Randomly throws an Error. */
	static void maybe(int oneIn) {
		Random dice = random;
		if (dice != null && dice.nextInt(oneIn) == 0) {
			planted++;
			throw new Planted();
		}
	}

	static final class Planted extends Error {

		private static final long serialVersionUID = 1L;

		Planted() {
			super("planned by test", null, false, false);
		}

	}

}
