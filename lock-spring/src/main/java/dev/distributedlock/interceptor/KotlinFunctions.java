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
package dev.distributedlock.interceptor;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.regex.Pattern;

import kotlin.jvm.JvmClassMappingKt;
import kotlin.reflect.KCallable;
import kotlin.reflect.full.KClasses;
import kotlin.reflect.jvm.ReflectJvmMapping;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Describes methods as they are declared in source code. In Java, a Kotlin suspending
 * function has an additional parameter, its continuation, and a different return type.
 * For all other methods, both views are the same. Requires Kotlin classes only if there
 * are such functions.
 */
public final class KotlinFunctions {

	private static final boolean REACTOR_IS_PRESENT = ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt",
			KotlinFunctions.class.getClassLoader());

	/**
	 * Matches the suffixes of {@code pay-T_c5kGQ}, {@code later$module} and names with
	 * both.
	 */
	private static final Pattern SUFFIXES = Pattern.compile("(?<=.)(-[\\w-]{7})?(\\$\\w+)?$");

	private KotlinFunctions() {
	}

	/**
	 * Returns the name in the source. The compiler appends a suffix to the names of
	 * internal functions and of functions that take or return a value class.
	 * @param method the method
	 * @return the name
	 */
	public static String sourceName(Method method) {
		String name = method.getName();
		return (KotlinDetector.isKotlinType(method.getDeclaringClass())) ? SUFFIXES.matcher(name).replaceFirst("")
				: name;
	}

	/**
	 * Returns whether {@code @JvmOverloads} generated the given method. Such a method is
	 * final, has the annotations of its function and does nothing but call it. As a final
	 * method, it runs on the proxy itself, so this call goes through the proxy, and only
	 * the function needs the lock.
	 * @param method the method
	 * @return whether the method is generated
	 */
	public static boolean isGeneratedOverload(Method method) {
		Class<?> type = method.getDeclaringClass();
		return Modifier.isFinal(method.getModifiers()) && KotlinDetector.isKotlinType(type)
				&& KotlinDetector.isKotlinReflectPresent()
				&& ClassUtils.hasAtLeastOneMethodWithName(type, method.getName() + "$default")
				&& ReflectJvmMapping.getKotlinFunction(method) == null;
	}

	/**
	 * Returns the library that is required to call a coroutine function but is missing
	 * from the classpath.
	 * @param method the method
	 * @return the library, or {@code null} if none is missing
	 */
	public static @Nullable String missingLibrary(Method method) {
		if (!REACTOR_IS_PRESENT) {
			return "org.jetbrains.kotlinx:kotlinx-coroutines-reactor";
		}
		return (KotlinDetector.isSuspendingFunction(method) && !KotlinDetector.isKotlinReflectPresent())
				? "org.jetbrains.kotlin:kotlin-reflect" : null;
	}

	/**
	 * Returns the types of the declared parameters.
	 * @param method the method
	 * @return the types, without the continuation
	 */
	public static Class<?>[] parameterTypes(Method method) {
		Class<?>[] parameters = method.getParameterTypes();
		return (KotlinDetector.isSuspendingFunction(method)) ? Arrays.copyOf(parameters, parameters.length - 1)
				: parameters;
	}

	/**
	 * Returns the arguments of a call that belong to declared parameters.
	 * @param invocation the call
	 * @return the arguments, without the continuation
	 */
	public static @Nullable Object[] arguments(MethodInvocation invocation) {
		@Nullable Object[] arguments = invocation.getArguments();
		return (KotlinDetector.isSuspendingFunction(invocation.getMethod()))
				? Arrays.copyOf(arguments, arguments.length - 1) : arguments;
	}

	/**
	 * Returns the declared return type: {@code void} for {@code Unit}, {@code int} for
	 * {@code Int}, {@code Integer} for {@code Int?}.
	 * @param method the method
	 * @param type the bean class, which may resolve type variables
	 * @return the type
	 */
	public static Class<?> returnType(Method method, Class<?> type) {
		Class<?> returned = genericReturnType(method, type).toClass();
		if (KotlinDetector.isSuspendingFunction(method) && returned.getName().equals("kotlin.Unit")) {
			return void.class;
		}
		return (neverReturnsNull(method)) ? MethodType.methodType(returned).unwrap().returnType() : returned;
	}

	/**
	 * Returns the declared return type with its generics.
	 * @param method the method
	 * @param type the bean class, which may resolve type variables
	 * @return the type
	 */
	public static ResolvableType genericReturnType(Method method, Class<?> type) {
		if (!KotlinDetector.isSuspendingFunction(method)) {
			return ResolvableType.forMethodReturnType(method, type);
		}
		// The continuation's type argument is the function's return type.
		return ResolvableType.forMethodParameter(method, method.getParameterCount() - 1, type).getGeneric();
	}

	/**
	 * Returns whether the Kotlin source of a method declares a return type that is not
	 * nullable.
	 * @param method the method
	 * @return whether the method never returns {@code null}; {@code false} if unknown
	 */
	public static boolean neverReturnsNull(Method method) {
		return KotlinDetector.isKotlinReflectPresent() && KotlinDetector.isKotlinType(method.getDeclaringClass())
				&& Reflection.neverReturnsNull(method);
	}

	/** Loaded only if Kotlin reflection is present. */
	private static final class Reflection {

		static boolean neverReturnsNull(Method method) {
			KCallable<?> callable = ReflectJvmMapping.getKotlinFunction(method);
			if (callable == null) {
				callable = KClasses.getMemberProperties(JvmClassMappingKt.getKotlinClass(method.getDeclaringClass()))
					.stream()
					.filter((property) -> method.equals(ReflectJvmMapping.getJavaGetter(property)))
					.findFirst()
					.orElse(null);
			}
			return callable != null && !callable.getReturnType().isMarkedNullable()
					&& ReflectJvmMapping.getJavaType(callable.getReturnType()) != void.class;
		}

	}

}
