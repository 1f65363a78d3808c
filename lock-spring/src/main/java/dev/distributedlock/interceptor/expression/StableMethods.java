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
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import dev.distributedlock.InvalidLockKeyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import org.springframework.core.convert.TypeDescriptor;
import org.springframework.expression.AccessException;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.MethodExecutor;
import org.springframework.expression.TypedValue;
import org.springframework.expression.spel.support.ReflectiveMethodExecutor;
import org.springframework.expression.spel.support.ReflectiveMethodResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Resolves the methods that a key expression calls, and rejects results that depend on
 * object identity, because equal calls would get different keys. Messages contain types,
 * never values.
 */
final class StableMethods extends ReflectiveMethodResolver {

	/** The static methods that combine the hash codes of their arguments. */
	private static final Set<String> HASHES = Set.of("java.util.Objects.hash", "java.util.Objects.hashCode",
			"java.util.Arrays.hashCode", "java.util.Arrays.deepHashCode", "com.google.common.base.Objects.hashCode",
			"org.springframework.util.ObjectUtils.nullSafeHash",
			"org.springframework.util.ObjectUtils.nullSafeHashCode");

	private static final int MAX_DEPTH = 4;

	private final AtomicBoolean warned = new AtomicBoolean();

	@Override
	public @Nullable MethodExecutor resolve(EvaluationContext context, Object target, String name,
			List<TypeDescriptor> argumentTypes) throws AccessException {
		MethodExecutor executor = super.resolve(context, target, name, argumentTypes);
		if (!(executor instanceof ReflectiveMethodExecutor reflective)) {
			return executor;
		}
		Method method = reflective.getMethod();
		String qualified = method.getDeclaringClass().getName() + "." + name;
		boolean hashesTarget = ReflectionUtils.isHashCodeMethod(method);
		boolean hashesArguments = HASHES.contains(qualified);
		return (evaluation, receiver, arguments) -> {
			// SpEL converts the arguments in place.
			@Nullable Object[] given = arguments.clone();
			if (hashesTarget) {
				requireStableHash(receiver, MAX_DEPTH);
			}
			if (hashesArguments) {
				// The only argument may be the varargs array.
				Stream<?> values = (given.length == 1 && given[0] != null && given[0].getClass().isArray()
						&& !qualified.equals("java.util.Objects.hashCode")) ? parts(given[0]) : Arrays.stream(given);
				values.forEach((value) -> requireStableHash(value, MAX_DEPTH));
			}
			TypedValue result = executor.execute(evaluation, receiver, arguments);
			if (result.getValue() instanceof String text && text.contains("Optional")) {
				requireNoOptional(text, receiver);
				Arrays.stream(given).forEach((argument) -> requireNoOptional(text, argument));
			}
			if (result.getValue() instanceof CharSequence text && text.toString().indexOf('@') >= 0) {
				requireNoIdentity(text.toString(), receiver, MAX_DEPTH);
				requireNoIdentity(text.toString(), given, MAX_DEPTH);
			}
			if (result.getValue() instanceof String text && text.indexOf('[') > 0) {
				warnOfJavaNames(text, receiver);
				Arrays.stream(given).forEach((argument) -> warnOfJavaNames(text, argument));
			}
			return result;
		};
	}

	private void warnOfJavaNames(String text, @Nullable Object value) {
		if (value instanceof Record && text.contains(value.getClass().getSimpleName() + '[')
				&& !this.warned.getAndSet(true)) {
			LoggerFactory.getLogger(StableMethods.class)
				.warn("A key expression uses the string form of {}, so renaming that record changes "
						+ "the key. Use the record itself, as in order-#{#id}", value.getClass().getName());
		}
	}

	/** Checks the result of {@code toString} or {@code hashCode}, read as a property. */
	static void requireStable(Object receiver, @Nullable Object result) {
		if (result instanceof String text) {
			requireNoOptional(text, receiver);
			requireNoIdentity(text, receiver, MAX_DEPTH);
		}
		else {
			requireStableHash(receiver, MAX_DEPTH);
		}
	}

	private static void requireStableHash(@Nullable Object value, int depth) {
		if (value == null || depth == 0) {
			return;
		}
		Class<?> declaring = ClassUtils.getMethod(value.getClass(), "hashCode").getDeclaringClass();
		if (declaring == Object.class || declaring == Enum.class) {
			throw new InvalidLockKeyException("the hash code of a " + value.getClass().getTypeName()
					+ " differs between objects or between application instances. Use a property that identifies "
					+ "it, such as its id or name, or combine several values with digest(...)");
		}
		parts(value).forEach((part) -> requireStableHash(part, depth - 1));
	}

	/**
	 * Only Spring Framework 7 unwraps an {@link Optional} before {@code ?.} and
	 * {@code ?:}, so instances on Spring Boot 3 and 4 would use different keys.
	 */
	private static void requireNoOptional(String text, @Nullable Object value) {
		if (value instanceof Optional<?> optional && text.contains(optional.toString())) {
			throw new InvalidLockKeyException("it contains the string form of an Optional instead of its value. "
					+ "Unwrap the value with get() or orElse(...)");
		}
	}

	/** Rejects what {@link Object#toString()} returns for a value or one of its parts. */
	private static void requireNoIdentity(String text, @Nullable Object value, int depth) {
		if (value == null || value instanceof CharSequence || depth == 0) {
			return;
		}
		String type = value.getClass().getName();
		if (text.contains(type + '@' + Integer.toHexString(System.identityHashCode(value)))) {
			throw new InvalidLockKeyException("the string form of a " + value.getClass().getTypeName()
					+ " contains its identity hash code, which differs for each object. Use a property that "
					+ "identifies it, such as its id");
		}
		parts(value).forEach((part) -> requireNoIdentity(text, part, depth - 1));
	}

	/**
	 * Returns the values from which the string form and the hash code of a value are
	 * computed.
	 */
	private static Stream<?> parts(Object value) {
		if (value instanceof Object[] array) {
			return Arrays.stream(array);
		}
		if (value instanceof Optional<?> optional) {
			return optional.stream();
		}
		// Other collections may be lazy.
		boolean ofJdk = value.getClass().getName().startsWith("java.");
		if (ofJdk && value instanceof Collection<?> all) {
			return all.stream();
		}
		if (ofJdk && value instanceof Map<?, ?> map) {
			return Stream.concat(map.keySet().stream(), map.values().stream());
		}
		// A compiler-generated hashCode() is final.
		if (value instanceof Record
				&& Modifier.isFinal(ClassUtils.getMethod(value.getClass(), "hashCode").getModifiers())) {
			return Arrays.stream(value.getClass().getRecordComponents())
				.map(RecordComponent::getAccessor)
				.filter(Method::trySetAccessible)
				.map((accessor) -> ReflectionUtils.invokeMethod(accessor, value))
				.filter(Objects::nonNull);
		}
		return Stream.empty();
	}

}
