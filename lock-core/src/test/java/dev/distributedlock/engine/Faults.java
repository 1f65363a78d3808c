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
