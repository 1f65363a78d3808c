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

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.interceptor.InvalidLockDeclarationException.Mistake;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/**
 * The place where a lock is declared, for lock names and messages.
 *
 * @param method the locked method
 * @param type the bean class, which may inherit the method
 * @param annotation the annotation as written, such as {@code @ScheduledLock}
 */
public record DeclarationSite(Method method, Class<?> type, String annotation) {

	/** The listener annotations of Kafka, RabbitMQ, JMS, Pulsar and SQS contain it. */
	private static final String MESSAGE_MAPPING = "org.springframework.messaging.handler.annotation.MessageMapping";

	private static final String SERVICE_ACTIVATOR = "org.springframework.integration.annotation.ServiceActivator";

	/**
	 * Returns the package, class and method, and the bean class if it differs.
	 */
	public String qualifiedLocation() {
		Class<?> declaring = this.method.getDeclaringClass();
		String qualified = declaring.getName() + "." + KotlinFunctions.sourceName(this.method)
				+ parameters(this.method, ClassUtils::getShortName);
		return (declaring != this.type) ? qualified + " of bean class " + this.type.getName() : qualified;
	}

	/**
	 * Returns whether the method has {@link ScheduledLock}, which lacks most attributes
	 * that a message could recommend.
	 */
	public boolean isJob() {
		return MergedAnnotations.from(this.method, SearchStrategy.TYPE_HIERARCHY).isPresent(ScheduledLock.class);
	}

	/** Returns whether the method has {@link Scheduled}. */
	public boolean isScheduled() {
		return isScheduled(this.method);
	}

	/** Returns whether a method has {@link Scheduled}. */
	public static boolean isScheduled(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(Scheduled.class);
	}

	/**
	 * Returns the annotation that makes a method a message listener.
	 * @param method any method
	 * @return a meta-annotation of the annotation in the source, or that one itself;
	 * empty if the method is not a message listener
	 */
	public static Optional<MergedAnnotation<Annotation>> messageListener(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.filter((annotation) -> annotation.getType().getName().equals(SERVICE_ACTIVATOR)
					|| (annotation.getType().getName().equals(MESSAGE_MAPPING) && annotation.isMetaPresent()))
			.findFirst();
	}

	/** Returns the name of a lock without a declared name: {@code OrderService.pay}. */
	public String label() {
		return label(this.method);
	}

	/**
	 * Returns the method with its parameters: {@code OrderService.pay(Order)}.
	 * @return the method signature
	 */
	public String location() {
		return location(this.method);
	}

	/**
	 * Returns a method with its parameters.
	 * @param method the method
	 * @return the method signature
	 */
	public static String location(Method method) {
		return label(method) + parameters(method, ClassUtils::getShortName);
	}

	private static String label(Method method) {
		return method.getDeclaringClass().getSimpleName() + "." + KotlinFunctions.sourceName(method);
	}

	/**
	 * Returns the parameters of a method in parentheses.
	 * @param method the method
	 * @param text formats a type
	 * @return the parameter list
	 */
	public static String parameters(Method method, Function<Class<?>, String> text) {
		return Arrays.stream(KotlinFunctions.parameterTypes(method))
			.map(text)
			.collect(Collectors.joining(", ", "(", ")"));
	}

	/** Creates an exception that rejects the value of an attribute. */
	public InvalidLockDeclarationException invalid(String attribute, String value, String reason, String action) {
		return invalid(attribute, value, reason, action, null);
	}

	/** Creates an exception with a cause that rejects the value of an attribute. */
	public InvalidLockDeclarationException invalid(String attribute, String value, String reason, String action,
			@Nullable Throwable cause) {
		return new InvalidLockDeclarationException(mistake(attribute + " = \"" + value + "\"", reason, action), cause);
	}

	/** Creates an exception that rejects the method itself. */
	public InvalidLockDeclarationException invalid(String reason, String action) {
		return invalid("the method", reason, action);
	}

	/** Creates an exception that rejects an arbitrary subject. */
	public InvalidLockDeclarationException invalid(String subject, String reason, String action) {
		return new InvalidLockDeclarationException(mistake(subject, reason, action), null);
	}

	private Mistake mistake(String subject, String reason, String action) {
		return new Mistake(this.annotation, qualifiedLocation(), subject, reason, action);
	}

}
