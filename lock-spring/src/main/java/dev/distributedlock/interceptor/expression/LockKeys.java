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
package dev.distributedlock.interceptor.expression;

import java.util.List;
import java.util.Optional;

import dev.distributedlock.LockKey;
import org.aopalliance.intercept.MethodInvocation;

/**
 * Provides the lock keys of a call, from the method or an expression.
 */
@FunctionalInterface
public interface LockKeys {

	/**
	 * Returns the lock keys of one call.
	 * @param invocation the call
	 * @return the keys, at least one
	 * @throws dev.distributedlock.InvalidLockKeyException if the call does not identify a
	 * lock
	 */
	List<LockKey> of(MethodInvocation invocation);

	/**
	 * Returns whether the order of a call's keys has a meaning. That of a set, or of a
	 * list that the expression derives from a set, differs between equal calls.
	 * @param invocation the call
	 * @return {@code false} if the keys come from a collection without a defined order
	 */
	default boolean areOrdered(MethodInvocation invocation) {
		return true;
	}

	/**
	 * Returns whether the declaration shows that a call can have several keys.
	 * @return whether the expression is a list, a projection or a collection
	 */
	default boolean areSeveral() {
		return false;
	}

	/**
	 * Returns the constant text of the key expression, with {@code *} for its other
	 * parts.
	 * @return a pattern such as {@code user:*}, empty if there is no expression
	 */
	default String pattern() {
		return "";
	}

	/**
	 * Returns the key if it is the same for all calls.
	 * @return the key, empty if it comes from an expression
	 */
	default Optional<LockKey> constantKey() {
		return Optional.empty();
	}

	/**
	 * Returns an instance that provides the same key for all calls.
	 * @param key the key of the lock
	 * @return the keys
	 */
	static LockKeys constant(LockKey key) {
		List<LockKey> keys = List.of(key);
		return new LockKeys() {

			@Override
			public List<LockKey> of(MethodInvocation invocation) {
				return keys;
			}

			@Override
			public Optional<LockKey> constantKey() {
				return Optional.of(key);
			}

		};
	}

}
