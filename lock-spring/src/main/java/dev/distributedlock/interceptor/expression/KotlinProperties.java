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

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.KotlinFunctions;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.expression.AccessException;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.PropertyAccessor;
import org.springframework.expression.TypedValue;
import org.springframework.expression.spel.support.ReflectivePropertyAccessor;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Reads properties, including Kotlin properties whose getters the compiler has renamed,
 * because they are internal or have a value class as their type.
 */
final class KotlinProperties extends ReflectivePropertyAccessor {

	KotlinProperties() {
		super(false);
	}

	@Override
	protected @Nullable Method findGetterForProperty(String name, Class<?> type, boolean mustBeStatic) {
		Method getter = super.findGetterForProperty(name, type, mustBeStatic);
		return (getter != null || mustBeStatic || !KotlinDetector.isKotlinType(type)) ? getter
				: Arrays.stream(type.getMethods())
					.filter((method) -> method.getParameterCount() == 0
							&& KotlinFunctions.sourceName(method).equals("get" + StringUtils.capitalize(name)))
					.findFirst()
					.orElse(null);
	}

	/** SpEL also reads {@code #order.hashCode}, as if the class were a record. */
	@Override
	public PropertyAccessor createOptimalAccessor(EvaluationContext context, @Nullable Object target, String name) {
		return isMethodOfObject(name) ? this : super.createOptimalAccessor(context, target, name);
	}

	@Override
	public TypedValue read(EvaluationContext context, @Nullable Object target, String name) throws AccessException {
		TypedValue value = super.read(context, target, name);
		if (target != null && isMethodOfObject(name)) {
			StableMethods.requireStable(target, value.getValue());
		}
		return value;
	}

	private static boolean isMethodOfObject(String name) {
		return name.equals("toString") || name.equals("hashCode");
	}

	/**
	 * Returns the declared type of a property.
	 * @param name the name
	 * @param type the class that may have it
	 * @param generics the same class with its type arguments
	 * @return the type, or {@code null} if the class has no such property
	 */
	@Nullable ResolvableType typeOf(String name, Class<?> type, ResolvableType generics) {
		Method getter = findGetterForProperty(name, type, false);
		if (getter != null) {
			return ResolvableType.forMethodParameter(new MethodParameter(getter, -1), generics);
		}
		Field field = findField(name, type, false);
		return (field != null) ? ResolvableType.forField(field, generics) : null;
	}

	/** Returns the names of all properties of a class, for messages. */
	static String namesOf(Class<?> type) {
		Stream<String> getters = Arrays.stream(type.getMethods())
			.filter((method) -> method.getParameterCount() == 0 && method.getReturnType() != void.class
					&& !ReflectionUtils.isObjectMethod(method))
			.map((method) -> KotlinFunctions.sourceName(method).replaceFirst("^(get|is)(?=[A-Z])", ""))
			.map(StringUtils::uncapitalizeAsProperty)
			.filter((name) -> !name.matches("component\\d+"));
		return Stream.concat(getters, Arrays.stream(type.getFields()).map(Field::getName))
			.distinct()
			.sorted()
			.collect(Collectors.joining(", "));
	}

}
