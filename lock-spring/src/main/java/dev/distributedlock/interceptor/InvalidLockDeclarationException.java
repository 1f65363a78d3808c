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
package dev.distributedlock.interceptor;

import java.io.Serializable;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Thrown at startup when lock declarations are invalid. Contains the errors of all beans
 * that could be checked at that point.
 */
public final class InvalidLockDeclarationException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final List<Mistake> mistakes;

	InvalidLockDeclarationException(Mistake mistake, @Nullable Throwable cause) {
		this(List.of(mistake), cause);
	}

	private InvalidLockDeclarationException(List<Mistake> mistakes, @Nullable Throwable cause) {
		super(message(mistakes), cause);
		this.mistakes = mistakes;
	}

	private static String message(List<Mistake> mistakes) {
		if (mistakes.size() == 1) {
			return "Invalid " + mistakes.get(0);
		}
		return mistakes.stream()
			.map((mistake) -> "\n- " + mistake)
			.collect(Collectors.joining("", summary(mistakes), ""));
	}

	private static String summary(List<Mistake> mistakes) {
		long methods = mistakes.stream().map(Mistake::location).distinct().count();
		return methods + ((methods == 1) ? " method" : " methods") + " cannot be locked:";
	}

	/**
	 * Creates an exception for a mistake that does not concern a single method.
	 * @param mistake the mistake
	 * @return the exception
	 */
	public static InvalidLockDeclarationException of(Mistake mistake) {
		return new InvalidLockDeclarationException(mistake, null);
	}

	/**
	 * Combines several exceptions into one, which contains each mistake once, ordered by
	 * location.
	 * @param found the exceptions, at least one
	 * @return the combined exception
	 */
	public static InvalidLockDeclarationException ofAll(Collection<InvalidLockDeclarationException> found) {
		InvalidLockDeclarationException first = found.iterator().next();
		List<Mistake> all = found.stream()
			.flatMap((one) -> one.mistakes.stream())
			.distinct()
			.sorted(Comparator.comparing(Mistake::location))
			.toList();
		return (all.size() == first.mistakes.size()) ? first : new InvalidLockDeclarationException(all, first);
	}

	/**
	 * Returns the mistakes.
	 * @return at least one mistake
	 */
	public List<Mistake> mistakes() {
		return this.mistakes;
	}

	/**
	 * A single mistake.
	 *
	 * @param annotation the annotation as written, such as {@code @ScheduledLock}
	 * @param location class and method
	 * @param subject what is wrong: an attribute and its value, or the method itself
	 * @param reason why it cannot work, as a continuation of the subject
	 * @param action how to fix it, as a sentence
	 */
	public record Mistake(String annotation, String location, String subject, String reason,
			String action) implements Serializable {

		@Override
		public String toString() {
			return this.annotation + " on " + this.location + ": " + this.subject + " " + this.reason + ". "
					+ this.action;
		}

	}

}
