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
package dev.distributedlock.interceptor.validation;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import org.jspecify.annotations.Nullable;

/**
 * The locks under which a piece of code runs, as far as its class shows.
 *
 * @param possible whether there may be any lock
 * @param callback whether it runs while its bean is created or destroyed, and may need no
 * lock
 * @param declared the locked method within which it runs
 * @param names the names that are locked in code, or {@link #ANY_NAME}
 */
record Protection(boolean possible, boolean callback, @Nullable LockedMethod declared, Set<String> names) {

	/** A name that is not a literal. */
	static final String ANY_NAME = "";

	static final Protection NONE = new Protection(false, false, null, Set.of());

	static final Protection CALLBACK = new Protection(false, true, null, Set.of());

	static final Protection POSSIBLE = new Protection(true, false, null, Set.of());

	static Protection of(LockedMethod declared) {
		return new Protection(true, false, declared, Set.of());
	}

	static Protection inCode(Set<String> names) {
		return new Protection(true, false, null, names);
	}

	Protection and(Protection other) {
		return new Protection(this.possible || other.possible, this.callback || other.callback,
				(this.declared != null) ? this.declared : other.declared,
				Stream.concat(this.names.stream(), other.names.stream()).collect(Collectors.toSet()));
	}

	/** Returns what remains for work that may run after the locks have been released. */
	Protection later() {
		return this.possible ? POSSIBLE : NONE;
	}

	/**
	 * Returns whether the locks of a method are held, assuming that the keys are passed
	 * on.
	 */
	boolean covers(LockedMethod callee) {
		return (this.declared != null && this.declared.hasLocksOf(callee))
				|| (!callee.inTransaction() && callee.locks().stream().allMatch(this::isLockedInCode));
	}

	/**
	 * Code that requires a lock is trusted to get the right one, unless another one is
	 * known.
	 */
	Protection required() {
		return (this.declared == null && this.names.isEmpty()) ? and(inCode(Set.of(ANY_NAME))) : this;
	}

	/**
	 * Returns whether a call can be correct although its locks are not known to be held.
	 */
	boolean leavesDoubt() {
		return this.possible || this.callback;
	}

	private boolean isLockedInCode(DeclaredLock lock) {
		return this.names.contains(ANY_NAME)
				|| (lock.named() ? this.names.contains(lock.definition().name()) : !this.names.isEmpty());
	}

}
