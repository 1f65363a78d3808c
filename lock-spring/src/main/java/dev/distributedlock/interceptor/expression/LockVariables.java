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

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import dev.distributedlock.interceptor.CalledMethod;
import dev.distributedlock.interceptor.KotlinFunctions;
import org.jspecify.annotations.Nullable;

import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;

/**
 * The variables of a method's key expression: its parameters, by position and by name. A
 * name may come from the method itself or from a method that it overrides, because the
 * annotation may be on either of them.
 */
final class LockVariables {

	private static final Integer AMBIGUOUS = -1;

	private static final ParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();

	private final Map<String, Integer> indexes = new LinkedHashMap<>();

	private final int parameterCount;

	private final boolean named;

	LockVariables(Method method, Class<?> type) {
		this.parameterCount = KotlinFunctions.parameterTypes(method).length;
		CalledMethod.overriddenBy(method, type).forEach(this::addNames);
		this.named = !this.indexes.isEmpty() || this.parameterCount == 0;
		for (int i = 0; i < this.parameterCount; i++) {
			add("p" + i, i);
			add("a" + i, i);
		}
	}

	private void addNames(Method method) {
		@Nullable String @Nullable [] names = NAMES.getParameterNames(method);
		if (names != null) {
			for (int i = 0; i < Math.min(names.length, this.parameterCount); i++) {
				if (names[i] != null) {
					add(names[i], i);
				}
			}
		}
	}

	/**
	 * Adds a name. If it already refers to another parameter, it is ambiguous and could
	 * lock the wrong value: in an overridden method, or because the first parameter is
	 * named {@code p1}.
	 */
	private void add(String name, int index) {
		this.indexes.merge(name, index, (one, other) -> one.equals(other) ? one : AMBIGUOUS);
	}

	boolean contains(String name) {
		return indexOf(name) >= 0;
	}

	/**
	 * Returns the index of the parameter that a variable refers to.
	 * @return the index, negative if there is no such variable
	 */
	int indexOf(String name) {
		return this.indexes.getOrDefault(name, AMBIGUOUS);
	}

	/**
	 * Returns whether the class files contain parameter names.
	 */
	boolean areNamed() {
		return this.named;
	}

	Set<String> names() {
		return this.indexes.keySet();
	}

	@Nullable Object value(String name, @Nullable Object[] arguments) {
		int index = indexOf(name);
		return (index >= 0) ? arguments[index] : null;
	}

}
