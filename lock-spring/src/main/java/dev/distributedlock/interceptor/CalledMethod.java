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

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Resolves the target method of a call, which declares how the call is locked.
 */
public final class CalledMethod {

	private CalledMethod() {
	}

	/**
	 * Returns all target methods of a class.
	 * @param targetClass the class
	 * @return the methods
	 */
	public static Set<Method> allOf(Class<?> targetClass) {
		// The introspector may return the bridge method that a public class has for a
		// method inherited from a non-public superclass.
		return MethodIntrospector.selectMethods(targetClass, (Method candidate) -> true)
			.stream()
			.map((candidate) -> of(candidate, targetClass))
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/**
	 * Returns the method of a class that overrides a called method, or that method
	 * itself.
	 * @param called the method that is called
	 * @param targetClass the class that it is called on
	 * @return the method
	 */
	public static Method of(Method called, Class<?> targetClass) {
		// The methods of a JDK proxy have no annotations; those of its interfaces do.
		return (Proxy.isProxyClass(targetClass)) ? ofInterfaces(called, targetClass)
				: AopUtils.getMostSpecificMethod(called, targetClass);
	}

	/**
	 * Returns the methods whose calls are dispatched to the given method: those that it
	 * overrides, and the method itself.
	 * @param method the method
	 * @param targetClass the class that it is called on, which may implement interfaces
	 * that the declaring class does not implement
	 * @return the methods, most specific class first
	 */
	public static Stream<Method> overriddenBy(Method method, Class<?> targetClass) {
		Method called = of(method, targetClass);
		return TypeHierarchy.of(targetClass)
			.stream()
			.flatMap((type) -> Arrays.stream(type.getDeclaredMethods()))
			.filter((other) -> other.getName().equals(method.getName()) && !other.isSynthetic()
					&& of(other, targetClass).equals(called));
	}

	private static Method ofInterfaces(Method method, Class<?> proxyClass) {
		// A call through a generic interface is dispatched to the bridge of the
		// overriding method, or to the generic method if the compiler has generated no
		// bridge, as in Kotlin.
		Method called = BridgeMethodResolver.findBridgedMethod(method);
		return TypeHierarchy.of(proxyClass)
			.stream()
			.filter(Class::isInterface)
			.flatMap((contract) -> Arrays.stream(contract.getDeclaredMethods()))
			.filter((other) -> overrides(other, called))
			.reduce(called, (found, other) -> found.getDeclaringClass().isAssignableFrom(other.getDeclaringClass())
					? other : found);
	}

	private static boolean overrides(Method method, Method other) {
		Class<?> type = method.getDeclaringClass();
		Class<?> contract = other.getDeclaringClass();
		return method.getName().equals(other.getName()) && method.getParameterCount() == other.getParameterCount()
				&& !method.isBridge() && contract.isInterface() && contract != type && contract.isAssignableFrom(type)
				&& IntStream.range(0, method.getParameterCount()).allMatch((i) -> isSameParameter(method, other, i));
	}

	private static boolean isSameParameter(Method method, Method other, int index) {
		Class<?> own = method.getParameterTypes()[index];
		Class<?> inherited = ResolvableType.forMethodParameter(other, index, method.getDeclaringClass()).toClass();
		return own == inherited || (inherited == ClassUtils.resolvePrimitiveIfNecessary(own)
				&& inherited != other.getParameterTypes()[index] && hasPrimitiveOfKotlin(method));
	}

	/**
	 * Returns whether a method may override a generic one with a primitive parameter, as
	 * in Kotlin. In Java, it would be a different method.
	 * @param method the method
	 * @return whether the method may be such an override
	 */
	public static boolean hasPrimitiveOfKotlin(Method method) {
		return Arrays.stream(method.getParameterTypes()).anyMatch(Class::isPrimitive)
				&& KotlinDetector.isKotlinType(method.getDeclaringClass());
	}

}
