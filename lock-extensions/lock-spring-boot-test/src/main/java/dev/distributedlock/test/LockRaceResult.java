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
package dev.distributedlock.test;

import java.util.List;

/**
 * The result of a {@link LockRace}.
 *
 * @param callers the number of concurrent callers
 * @param failures the exceptions thrown by the calls, in caller order
 * @param entries the number of times a caller entered
 * @param insideTogether the largest group of callers that were inside at the same time
 * @param subject what they competed for
 */
public record LockRaceResult(int callers, List<Throwable> failures, int entries, List<String> insideTogether,
		String subject) {

	/** Copies the lists. */
	public LockRaceResult {
		failures = List.copyOf(failures);
		insideTogether = List.copyOf(insideTogether);
	}

	/**
	 * Returns how many callers returned normally.
	 * @return the number
	 */
	public int returned() {
		return this.callers - this.failures.size();
	}

	/**
	 * Verifies that no two callers were ever inside at the same time.
	 * @return this
	 */
	public LockRaceResult assertNoOverlap() {
		return assertAtMost(1);
	}

	/**
	 * Verifies that there were never more callers inside than permits.
	 * @param permits how many may be inside at the same time
	 * @return this
	 */
	public LockRaceResult assertAtMost(int permits) {
		if (this.entries == 0) {
			throw failure("was never entered, so nothing is proven");
		}
		if (this.insideTogether.size() > permits) {
			throw failure("was entered by " + this.insideTogether.size() + " of " + this.callers
					+ " callers at the same time: " + this.insideTogether
					+ ". Do the calls request the same lock, and do they go through the bean's proxy?");
		}
		return this;
	}

	/**
	 * Verifies that callers were inside at the same time, as is expected for different
	 * keys.
	 * @return this
	 */
	public LockRaceResult assertOverlap() {
		if (this.insideTogether.size() < 2) {
			throw failure("was entered by one caller at a time (" + this.entries
					+ " entries). Do all calls request the same lock?");
		}
		return this;
	}

	/**
	 * Verifies that all callers returned normally.
	 * @return this
	 */
	public LockRaceResult assertAllReturned() {
		if (!this.failures.isEmpty()) {
			throw failure("failed for " + this.failures.size() + " of " + this.callers + " callers");
		}
		return this;
	}

	private AssertionError failure(String what) {
		AssertionError error = new AssertionError(this.subject + " " + what
				+ (this.failures.isEmpty() ? "" : ". The first failure: " + this.failures.get(0)));
		this.failures.forEach(error::addSuppressed);
		return error;
	}

}
