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
import java.util.SortedSet;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

import org.springframework.core.convert.TypeDescriptor;
import org.springframework.expression.TypeConverter;
import org.springframework.expression.spel.support.StandardTypeConverter;
import org.springframework.util.ObjectUtils;

/**
 * Converts values to strings within an expression, as in {@code 'order-' + #id}. The
 * string is the same as for a key that consists of the value alone. Lists, sorted sets
 * and arrays are joined with commas, as SpEL does. Other values that cannot be a key are
 * rejected.
 */
// SpEL would also join other sets and maps, whose order differs between instances.
final class KeyStrings implements TypeConverter {

	private final TypeConverter others = new StandardTypeConverter();

	@Override
	public boolean canConvert(@Nullable TypeDescriptor sourceType, TypeDescriptor targetType) {
		return (sourceType != null && isText(targetType)) || this.others.canConvert(sourceType, targetType);
	}

	@Override
	public @Nullable Object convertValue(@Nullable Object value, @Nullable TypeDescriptor sourceType,
			TypeDescriptor targetType) {
		return (value != null && isText(targetType)) ? text(value)
				: this.others.convertValue(value, sourceType, targetType);
	}

	private static boolean isText(TypeDescriptor type) {
		return type.getType() == String.class;
	}

	private static String text(@Nullable Object value) {
		if (value == null || value instanceof CharSequence) {
			return String.valueOf(value);
		}
		if (value instanceof Collection<?> several && isJoined(several.getClass())) {
			return joined(several.toArray());
		}
		return (LockKeyConversion.isSeveral(value.getClass())) ? joined(ObjectUtils.toObjectArray(value))
				: LockKey.stringOf(value);
	}

	/**
	 * Returns whether collections of a type have a defined order in which they can be
	 * joined.
	 */
	static boolean isJoined(Class<?> type) {
		return List.class.isAssignableFrom(type) || SortedSet.class.isAssignableFrom(type);
	}

	private static String joined(@Nullable Object[] elements) {
		return Arrays.stream(elements).map(KeyStrings::text).collect(Collectors.joining(","));
	}

}
