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
package dev.distributedlock.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Searches the chain of causes of a failure, which begins with the failure itself. The
 * chain may be circular.
 */
public final class Causes {

	private Causes() {
	}

	/**
	 * Returns the chain.
	 * @param failure the failure
	 * @return each exception once, outermost first
	 */
	public static List<Throwable> of(Throwable failure) {
		List<Throwable> chain = new ArrayList<>();
		for (Throwable cause = failure; cause != null && !chain.contains(cause); cause = cause.getCause()) {
			chain.add(cause);
		}
		return chain;
	}

	/**
	 * Returns the innermost exception.
	 * @param failure the failure
	 * @return the failure itself if it has no cause
	 */
	public static Throwable root(Throwable failure) {
		List<Throwable> chain = of(failure);
		return chain.get(chain.size() - 1);
	}

	/**
	 * Returns the outermost exception of a type.
	 * @param <T> the type
	 * @param failure the failure
	 * @param type the type or a supertype
	 * @return {@code null} if there is none
	 */
	public static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
		return of(failure).stream().filter(type::isInstance).map(type::cast).findFirst().orElse(null);
	}

	/**
	 * Returns whether an exception in the chain satisfies a condition.
	 * @param failure the failure
	 * @param condition the condition
	 * @return {@code true} if at least one does
	 */
	public static boolean anyMatch(Throwable failure, Predicate<Throwable> condition) {
		return of(failure).stream().anyMatch(condition);
	}

	/**
	 * Returns whether a message in the chain contains a string.
	 * @param failure the failure
	 * @param text the string, which is case-sensitive
	 * @return {@code true} if at least one does
	 */
	public static boolean mention(Throwable failure, String text) {
		return anyMatch(failure, (cause) -> cause.getMessage() != null && cause.getMessage().contains(text));
	}

}
