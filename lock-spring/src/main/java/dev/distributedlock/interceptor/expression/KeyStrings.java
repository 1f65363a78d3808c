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
import java.util.SortedSet;

import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

import org.springframework.core.convert.TypeDescriptor;
import org.springframework.expression.TypeConverter;
import org.springframework.expression.spel.support.StandardTypeConverter;

/**
 * Converts values to strings within an expression, as in {@code 'order-' + #id}. The
 * string is the same as for a key that consists of the value alone. Lists, sorted sets
 * and arrays are written as in a record, {@code [1,2]}. Other values that cannot be a key
 * are rejected.
 */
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

	private static String text(Object value) {
		boolean several = value instanceof List || value instanceof SortedSet
				|| LockKeyConversion.isSeveral(value.getClass());
		return (value instanceof CharSequence) ? value.toString()
				: LockKey.stringOf(several ? new Elements(value) : value);
	}

	private record Elements(Object all) {
	}

}
