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
package dev.distributedlock.entities;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import dev.distributedlock.entities.Account.Counter;

/**
 * A generated request that uses three rows, of which the last does not exist yet.
 *
 * @param scope what keeps its persistence context open
 * @param mappings the entity of each row
 * @param steps what it does
 */
record Request(Scope scope, List<String> mappings, List<Step> steps) {

	static final int ROWS = 3;

	static Request generate(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		Scope scope = (random.nextInt(3) > 0) ? Scope.VIEW : Scope.TRANSACTION;
		// Each mapping is the first one of equally many requests.
		List<String> mappings = IntStream.range(0, ROWS)
			.mapToObj((row) -> (row == 0) ? Mappings.ALL.get((int) (seed % Mappings.ALL.size()))
					: pick(random, Mappings.ALL))
			.toList();
		List<Step> steps = new ArrayList<>();
		for (int call = random.nextInt(1, 4); call > 0; call--) {
			for (int i = random.nextInt(4); i > 0; i--) {
				steps.add(action(random, List.of(Verb.READ, Verb.READ, Verb.READ, Verb.READ, Verb.QUERY, Verb.CHANGE,
						Verb.REFER, Verb.TAG, Verb.ADD, Verb.REMOVE, Verb.FLUSH)));
			}
			for (int i = random.nextInt(1, 3); i > 0; i--) {
				steps.add(action(random, List.of(Verb.RIVAL)));
			}
			steps.add(locked(random, true));
		}
		return new Request(scope, mappings, steps);
	}

	private static Locked locked(SplittableRandom random, boolean outermost) {
		List<Step> body = new ArrayList<>();
		for (int i = random.nextInt(1, 5); i > 0; i--) {
			body.add((outermost && random.nextInt(8) == 0) ? locked(random, false)
					: action(random, List.of(Verb.CHANGE, Verb.CHANGE, Verb.CHANGE, Verb.CHANGE, Verb.CHANGE, Verb.READ,
							Verb.QUERY, Verb.TAG, Verb.ADD, Verb.REMOVE, Verb.FLUSH, Verb.REFRESH)));
		}
		return new Locked(pick(random, List.of(Style.values())), random.nextBoolean() ? row(random) : -1, body);
	}

	private static Action action(SplittableRandom random, List<Verb> verbs) {
		Verb verb = pick(random, verbs);
		return new Action(verb, (verb == Verb.ADD) ? ROWS - 1 : row(random), pick(random, List.of(Counter.values())));
	}

	private static int row(SplittableRandom random) {
		return random.nextBoolean() ? 0 : random.nextInt(ROWS);
	}

	private static <T> T pick(SplittableRandom random, List<T> choices) {
		return choices.get(random.nextInt(choices.size()));
	}

	enum Scope {

		/** Open session in view. */
		VIEW,

		/** A transaction of the caller. */
		TRANSACTION

	}

	enum Verb {

		READ, QUERY, REFER, REFRESH, CHANGE, TAG, ADD, REMOVE, FLUSH,

		/** Another request commits a change, if this one holds no lock. */
		RIVAL

	}

	enum Style {

		ANNOTATION, OPERATIONS, IN_TRANSACTION

	}

	sealed interface Step {

	}

	record Action(Verb verb, int row, Counter counter) implements Step {

		@Override
		public String toString() {
			return this.verb + " " + this.row + " " + this.counter;
		}

	}

	/**
	 * A transaction under a lock.
	 *
	 * @param style how it is locked
	 * @param key the row whose number is the key, or -1 for a natural key
	 * @param body what it does
	 */
	record Locked(Style style, int key, List<Step> body) implements Step {
	}

}
