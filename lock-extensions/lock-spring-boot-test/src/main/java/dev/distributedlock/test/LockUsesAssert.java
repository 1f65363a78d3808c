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
import java.util.function.Predicate;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Outcome;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions on the application's uses of one lock.
 */
public final class LockUsesAssert extends AbstractAssert<LockUsesAssert, List<LockUse>> {

	private final LockKey key;

	LockUsesAssert(LockKey key, List<LockUse> uses) {
		super(uses, LockUsesAssert.class);
		this.key = key;
	}

	/**
	 * Verifies that the lock was acquired once.
	 * @return this
	 */
	public LockUsesAssert once() {
		return times(1);
	}

	/**
	 * Verifies how many times the lock was acquired.
	 * @param expected the expected number of acquisitions
	 * @return this
	 */
	public LockUsesAssert times(int expected) {
		if (this.actual.size() != expected) {
			failWithMessage("%nExpecting the lock%n  '%s'%nto have been acquired %s times but it was %s times%n  %s",
					this.key.value(), expected, this.actual.size(), this.actual);
		}
		return this;
	}

	/**
	 * Verifies that each use has ended with a release by its holder.
	 * @return this
	 */
	public LockUsesAssert released() {
		return all("released", (use) -> use.outcome().filter(Outcome.RELEASED::equals).isPresent());
	}

	/**
	 * Verifies that each use has ended with the loss of the lock.
	 * @return this
	 */
	public LockUsesAssert lost() {
		return all("lost", (use) -> use.outcome().filter(Outcome.LOST::equals).isPresent());
	}

	/**
	 * Verifies that the lock is currently held.
	 * @return this
	 */
	public LockUsesAssert stillHeld() {
		if (this.actual.stream().noneMatch(LockUse::isHeld)) {
			failWithMessage("%nExpecting the lock%n  '%s'%nto still be held but its uses are%n  %s", this.key.value(),
					this.actual);
		}
		return this;
	}

	private LockUsesAssert all(String what, Predicate<LockUse> test) {
		if (!this.actual.stream().allMatch(test)) {
			failWithMessage("%nExpecting the lock%n  '%s'%nto have been %s but its uses are%n  %s", this.key.value(),
					what, this.actual);
		}
		return this;
	}

}
