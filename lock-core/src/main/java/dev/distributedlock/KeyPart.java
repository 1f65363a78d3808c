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
package dev.distributedlock;

import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;

/**
 * Converts a value to its string form in a key. Equal values yield equal strings on all
 * instances; values that cannot guarantee this are rejected. Messages contain the type of
 * the value, never the value itself.
 */
final class KeyPart {

	/** Decimal numbers with more digits exceed the maximum key length. */
	private static final int MAX_SCALE = LockKey.MAX_BYTES;

	private KeyPart() {
	}

	static String text(@Nullable Object part) {
		Object value = content(part);
		if (value == null) {
			throw new InvalidLockKeyException("A part of a lock key must not be null");
		}
		String text = stringOf(value);
		if (text.isBlank()) {
			throw new InvalidLockKeyException("A part of a lock key must not be blank");
		}
		return text;
	}

	/**
	 * Unwraps a container, whose own string form would differ from that of its content.
	 */
	private static @Nullable Object content(@Nullable Object part) {
		Object value = part;
		while (value != null && !(value instanceof String || value instanceof Long)) {
			Object inner = inner(value);
			if (inner == value) {
				return value;
			}
			value = inner;
		}
		return value;
	}

	private static @Nullable Object inner(Object value) {
		if (value instanceof Optional<?> optional) {
			return optional.orElse(null);
		}
		if (value instanceof OptionalInt optional) {
			return (optional.isPresent()) ? optional.getAsInt() : null;
		}
		if (value instanceof OptionalLong optional) {
			return (optional.isPresent()) ? optional.getAsLong() : null;
		}
		if (value instanceof OptionalDouble optional) {
			return (optional.isPresent()) ? optional.getAsDouble() : null;
		}
		return KeyPartType.of(value.getClass()).unbox(value);
	}

	private static String stringOf(Object value) {
		if (value instanceof Long || value instanceof Integer) {
			return value.toString();
		}
		if (value instanceof CharSequence text) {
			return identifying(text.toString(), value);
		}
		if (value instanceof BigDecimal number) {
			return decimal(number);
		}
		if (value instanceof Double || value instanceof Float) {
			return floating((Number) value);
		}
		if (value instanceof Enum<?> constant) {
			return constant.name();
		}
		if (value instanceof byte[] bytes) {
			return HexFormat.of().formatHex(bytes);
		}
		if (value instanceof char[] characters) {
			return String.valueOf(characters);
		}
		if (value instanceof Class<?> type && (type.isHidden() || Proxy.isProxyClass(type))) {
			throw new InvalidLockKeyException("A part of a lock key must not be the class of a proxy or a lambda "
					+ "expression, whose name differs between instances: use an explicit name");
		}
		KeyPartType type = KeyPartType.of(value.getClass());
		String rejection = type.rejectionOfInstances();
		if (rejection != null) {
			throw new InvalidLockKeyException(rejection);
		}
		return identifying(Objects.requireNonNullElse(value.toString(), ""), value);
	}

	// 1.0 and 1.00 are the same amount, and NUMERIC columns return ids with any scale.
	private static String decimal(BigDecimal number) {
		BigDecimal shortest = number.stripTrailingZeros();
		return (Math.abs((long) shortest.scale()) <= MAX_SCALE) ? shortest.toPlainString() : shortest.toString();
	}

	// Some JSON parsers read every number as a Double, so that the id 42 arrives as 42.0.
	// The string form of a Double depends on the Java version, but its shortest decimal
	// does not.
	private static String floating(Number number) {
		if (!Double.isFinite(number.doubleValue())) {
			return number.toString();
		}
		BigDecimal exact = new BigDecimal(number.doubleValue());
		BigDecimal shortest = exact.round(new MathContext(1));
		for (int digits = 2; !isValueOf(number, shortest); digits++) {
			shortest = exact.round(new MathContext(digits));
		}
		return decimal(shortest);
	}

	private static boolean isValueOf(Number number, BigDecimal decimal) {
		return (number instanceof Float) ? decimal.floatValue() == number.floatValue()
				: decimal.doubleValue() == number.doubleValue();
	}

	private static String identifying(String text, Object value) {
		if (IdentityHash.isIn(text, value)) {
			throw new InvalidLockKeyException("The string form of a " + value.getClass().getTypeName()
					+ " must not contain the identity hash of an object (Type@1b2c3d), which differs for each object: "
					+ "use a property that identifies it, such as its id");
		}
		return text;
	}

}
