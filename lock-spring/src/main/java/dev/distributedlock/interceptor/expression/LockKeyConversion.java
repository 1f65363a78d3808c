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

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ObjectUtils;

/**
 * Converts the value of an expression to lock keys. Messages contain the origin and the
 * kind of the value, never the value itself.
 */
final class LockKeyConversion {

	private final String subject;

	private final @Nullable LockKey name;

	/**
	 * Creates an instance.
	 * @param subject the origin of the values, as the beginning of a sentence
	 * @param name the first part of all keys, if the lock has a name
	 */
	LockKeyConversion(String subject, @Nullable LockKey name) {
		this.subject = subject;
		this.name = name;
	}

	String subject() {
		return this.subject;
	}

	/**
	 * Returns the key for a single value, or the keys for the elements of a collection or
	 * an array.
	 */
	List<LockKey> keysOf(@Nullable Object value) {
		Object given = present(value);
		if (given instanceof Collection<?> values) {
			return keysOfAll(values.toArray());
		}
		return (isSeveral(given.getClass())) ? keysOfAll(ObjectUtils.toObjectArray(given)) : List.of(keyOf(given));
	}

	/**
	 * Returns whether a type is an array of values. Byte and char arrays are digests and
	 * strings, not lists of ids.
	 */
	static boolean isSeveral(Class<?> type) {
		return type.isArray() && type != byte[].class && type != char[].class;
	}

	private List<LockKey> keysOfAll(@Nullable Object[] values) {
		if (values.length == 0) {
			throw new InvalidLockKeyException(this.subject + " evaluated to an empty collection, which does not "
					+ "identify a lock. The method was not called: the caller should skip the call when there is "
					+ "nothing to process.");
		}
		return Arrays.stream(values).map(this::present).map(this::keyOf).toList();
	}

	private LockKey keyOf(Object value) {
		try {
			return (this.name != null) ? this.name.with(value) : LockKey.of(value);
		}
		catch (InvalidLockKeyException ex) {
			throw rejected(value, String.valueOf(ex.getMessage()));
		}
	}

	/** Returns the string form of a value that is part of a longer key. */
	String stringOf(@Nullable Object value) {
		Object given = present(value);
		try {
			return LockKey.stringOf(given);
		}
		catch (InvalidLockKeyException ex) {
			throw rejected(given, String.valueOf(ex.getMessage()));
		}
	}

	private Object present(@Nullable Object value) {
		Object given = (value instanceof Optional<?> optional) ? optional.orElse(null) : value;
		if (given == null) {
			throw rejected(null, "Use a value that is present in every call, such as an id");
		}
		return given;
	}

	private InvalidLockKeyException rejected(@Nullable Object value, String reason) {
		return new InvalidLockKeyException(
				this.subject + " evaluated to " + kind(value) + ", which does not identify a lock. " + reason + ".");
	}

	private static String kind(@Nullable Object value) {
		if (value == null) {
			return "null";
		}
		if (value instanceof CharSequence text) {
			return (text.toString().isBlank()) ? "a blank string" : "a string of " + text.length() + " characters";
		}
		return "a " + value.getClass().getTypeName();
	}

}
