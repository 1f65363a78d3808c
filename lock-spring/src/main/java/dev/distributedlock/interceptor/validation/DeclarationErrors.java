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

	boolean isEmpty() {
		return this.found.isEmpty();
	}

	void throwIfAny() {
		if (!this.found.isEmpty()) {
			throw InvalidLockDeclarationException.ofAll(this.found);
		}
	}

}
