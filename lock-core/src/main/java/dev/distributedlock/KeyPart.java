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

import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Converts a value to its string form in a key. Equal values yield equal strings on all
 * instances; values that cannot guarantee this are rejected. Messages contain the type of
 * the value, never the value itself.
 */
final class KeyPart {

	/** Decimal numbers with more digits exceed the maximum key length. */
	private static final int MAX_SCALE = LockKey.MAX_BYTES;

	/** Also ends the traversal of a value that contains itself. */
	private static final int MAX_DEPTH = 32;

	/** Text inside a composite value that could be mistaken for its structure. */
	private static final Pattern AMBIGUOUS = Pattern.compile("[()\\[\\],=']|\\A(null)?\\z");

	private KeyPart() {
	}

	static String text(@Nullable Object part) {
		String text = text(part, Position.ALONE, 0);
		if (text.isBlank()) {
			throw new InvalidLockKeyException("A part of a lock key must not be blank");
		}
		return text;
	}

	private static String text(@Nullable Object value, Position position, int depth) {
		if (value instanceof Long || value instanceof Integer) {
			return value.toString();
		}
		if (value instanceof CharSequence text) {
			return position.quote(identifying(text.toString(), value));
		}
		if (value == null) {
			if (position != Position.NESTED) {
				throw new InvalidLockKeyException("A part of a lock key must not be null");
			}
			return "null";
		}
		if (depth > MAX_DEPTH) {
			throw new InvalidLockKeyException(
					"A part of a lock key must not be nested more than " + MAX_DEPTH + " levels deep");
		}
		Object content = content(value);
		return (content != value) ? text(content, position, depth + 1) : composite(value, position, depth + 1);
	}

	private static String composite(Object value, Position position, int depth) {
		List<@Nullable Object> components = components(value);
		if (components != null && components.size() == 1) {
			// One method may receive OrderId(42), and another one 42.
			return text(components.get(0), (position == Position.ALONE) ? Position.WRAPPED : position, depth);
		}
		if (components != null) {
			return nested(components, depth).collect(Collectors.joining(",", "(", ")"));
		}
		Collection<?> elements = (position != Position.ALONE) ? elements(value) : null;
		if (elements == null) {
			return position.quote(stringOf(value));
		}
		// The order of other collections differs between equal values.
		Stream<String> texts = (value instanceof Map<?, ?> map) ? map.entrySet()
			.stream()
			.map((entry) -> text(entry.getKey(), Position.NESTED, depth) + "="
					+ text(entry.getValue(), Position.NESTED, depth))
				: nested(elements, depth);
		return ((elements instanceof List || elements instanceof Deque) ? texts : texts.sorted())
			.collect(Collectors.joining(",", "[", "]"));
	}

	private static @Nullable List<@Nullable Object> components(Object value) {
		return (value instanceof Map.Entry<?, ?> entry) ? Arrays.asList(entry.getKey(), entry.getValue())
				: KeyPartType.of(value.getClass()).components(value);
	}

	/** Returns whether a valid part is a key, or a wrapper with only a key in it. */
	static boolean isKey(@Nullable Object part) {
		List<?> content = (part instanceof Optional<?> optional) ? optional.stream().toList()
				: (part != null) ? components(part) : null;
		return part instanceof LockKey || (content != null && content.size() == 1 && isKey(content.get(0)));
	}

	private static Stream<String> nested(Collection<?> values, int depth) {
		return values.stream().map((value) -> text(value, Position.NESTED, depth));
	}

	private static @Nullable Collection<?> elements(Object value) {
		if (value.getClass().isArray() && !(value instanceof byte[] || value instanceof char[])) {
			return IntStream.range(0, Array.getLength(value)).mapToObj((i) -> Array.get(value, i)).toList();
		}
		return (value instanceof Map<?, ?> map) ? map.entrySet() : (value instanceof Collection<?> all) ? all : null;
	}

	private static @Nullable Object content(Object value) {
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
		return value;
	}

	private static String stringOf(Object value) {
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
		return identifying(KeyPartType.of(value.getClass()).stringOf(value), value);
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

	private enum Position {

		/** The part itself, which must be a single value. */
		ALONE,

		/** The only component of the part. */
		WRAPPED,

		/** One of several values. */
		NESTED;

		String quote(String text) {
			return (this == NESTED && AMBIGUOUS.matcher(text).find()) ? "'" + text.replace("'", "''") + "'" : text;
		}

	}

}
