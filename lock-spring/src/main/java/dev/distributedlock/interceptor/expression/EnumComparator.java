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

import dev.distributedlock.InvalidLockKeyException;
import org.jspecify.annotations.Nullable;

import org.springframework.expression.spel.support.StandardTypeComparator;

/**
 * Compares an enum with a string by its name. In plain SpEL, {@code #region == 'EU'} is
 * false for all regions, which would select the wrong key.
 */
final class EnumComparator extends StandardTypeComparator {

	@Override
	public boolean canCompare(@Nullable Object left, @Nullable Object right) {
		return super.canCompare(constant(left, right), constant(right, left));
	}

	@Override
	public int compare(@Nullable Object left, @Nullable Object right) {
		return super.compare(constant(left, right), constant(right, left));
	}

	private static @Nullable Object constant(@Nullable Object value, @Nullable Object other) {
		if (!(value instanceof CharSequence name && other instanceof Enum<?> known)) {
			return value;
		}
		return Arrays.stream(known.getDeclaringClass().getEnumConstants())
			.filter((constant) -> constant.name().contentEquals(name))
			.findFirst()
			.orElseThrow(() -> new InvalidLockKeyException(
					known.getDeclaringClass().getTypeName() + " has no constant with the name used in the comparison"));
	}

}
