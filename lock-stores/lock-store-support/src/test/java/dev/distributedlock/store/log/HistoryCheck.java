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
package dev.distributedlock.store.log;

import java.util.Arrays;
import java.util.Objects;
import java.util.Random;

import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.log.Decisions.Granted;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state machine with {@link NaiveLocks}, and with itself after a restart at
 * any position.
 */
final class HistoryCheck {

	private static final int RECORDS = 500;

	private HistoryCheck() {
	}

	/**
	 * Runs histories.
	 * @param first the first seed
	 * @param histories the number of histories
	 * @return the first difference found, {@code null} if there is none
	 */
	static @Nullable String firstDifference(long first, int histories) {
		for (long seed = first; seed < first + histories; seed++) {
			String difference = new Run(seed).difference();
			if (difference != null) {
				return difference;
			}
		}
		return null;
	}

	/** Returns the number of entries in the given number of histories. */
	static long records(int histories) {
		return (long) RECORDS * histories;
	}

	/** A single history. */
	private static final class Run {

		private final long seed;

		private final Random random;

		private final History history;

		private final NaiveLocks model = new NaiveLocks();

		private final LockStateMachine machine = new LockStateMachine();

		private LockStateMachine restored = new LockStateMachine();

		private long lastToken;

		private Run(long seed) {
			this.seed = seed;
			this.random = new Random(~seed);
			this.history = new History(seed);
		}

		private @Nullable String difference() {
			for (int i = 0; i < RECORDS; i++) {
				try {
					step();
				}
				catch (AssertionError | RuntimeException ex) {
					return "seed " + this.seed + ", record " + i + ": " + ex;
				}
			}
			return null;
		}

		private void step() {
			if (this.random.nextInt(40) == 0) {
				this.restored = LockStateMachine.restored(this.machine.snapshot());
			}
			History.Entry entry = this.history.next();
			Decisions expected = this.model.apply(entry);
			Decisions decisions = apply(this.machine, entry);
			same("the model", expected, decisions);
			Decisions again = apply(this.restored, entry);
			same("the restored", decisions, again);
			check(decisions.isSnapshotDue() == again.isSnapshotDue(), "The restored keeps other snapshots");
			checkTokens(decisions);
			if (this.random.nextInt(30) == 0) {
				checkRepetition(entry);
			}
			if (this.random.nextInt(8) == 0) {
				check(Arrays.equals(this.machine.snapshot(), this.restored.snapshot()),
						"The restored has another state");
			}
		}

		private static Decisions apply(LockStateMachine machine, History.Entry entry) {
			return machine.apply(entry.position(), entry.epoch(), entry.millis(), entry.record());
		}

		private static void same(String what, Decisions expected, Decisions decisions) {
			check(Objects.equals(expected.command(), decisions.command())
					&& expected.responses().equals(decisions.responses())
					&& expected.granted().equals(decisions.granted()) && expected.lost().equals(decisions.lost()),
					"Decided " + decisions + " for " + decisions.command() + ", but " + what + ' ' + expected);
		}

		/** Checks that a repeated entry changes nothing. */
		private void checkRepetition(History.Entry entry) {
			byte[] before = this.machine.snapshot();
			Decisions none = this.machine.apply(entry.position(), entry.epoch() + 1, entry.millis() + 5_000,
					entry.record());
			check(none.command() == null && none.lost().isEmpty(), "Carried out again");
			check(Arrays.equals(before, this.machine.snapshot()), "A record that is shown again has an effect");
		}

		private void checkTokens(Decisions decisions) {
			decisions.granted().stream().map(Granted::acquired).forEach(this::rises);
			decisions.responses().forEach((answer) -> {
				if (answer.result() instanceof Acquired acquired) {
					this.history.granted(acquired.token());
				}
			});
		}

		private void rises(Acquired acquired) {
			check(acquired.token() > this.lastToken, "A token does not rise");
			this.lastToken = acquired.lastToken();
			this.history.granted(acquired.token());
		}

		private static void check(boolean condition, String message) {
			if (!condition) {
				throw new AssertionError(message);
			}
		}

	}

}
