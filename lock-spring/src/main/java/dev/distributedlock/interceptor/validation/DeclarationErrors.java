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

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.declaration.DeclaredLock;

/**
 * Collects the errors of several locks, so that they are reported together.
 */
final class DeclarationErrors {

	private final List<InvalidLockDeclarationException> found = new ArrayList<>();

	/** Runs all checks and throws the collected errors, if there are any. */
	static void throwAll(List<StartupCheck> checks) {
		DeclarationErrors mistakes = new DeclarationErrors();
		checks.forEach((check) -> check.check(mistakes));
		mistakes.throwIfAny();
	}

	/** Checks all locks, ordered by the location of their declaration. */
	void collect(Stream<DeclaredLock> locks, Consumer<DeclaredLock> check) {
		locks.sorted(Comparator.comparing((lock) -> lock.declaration().qualifiedLocation()))
			.forEach((lock) -> collect(() -> check.accept(lock)));
	}

	void collect(Runnable check) {
		try {
			check.run();
		}
		catch (InvalidLockDeclarationException ex) {
			add(ex);
		}
	}

	void add(InvalidLockDeclarationException mistake) {
		this.found.add(mistake);
	}

	void throwIfAny() {
		if (!this.found.isEmpty()) {
			throw InvalidLockDeclarationException.ofAll(this.found);
		}
	}

}
