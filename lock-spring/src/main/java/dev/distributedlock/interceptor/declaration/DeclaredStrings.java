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
package dev.distributedlock.interceptor.declaration;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import dev.distributedlock.DeclaringMethod;
import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Padding;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.PropertyResolver;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/**
 * Reads the string attributes of an annotation and resolves their placeholders.
 */
public final class DeclaredStrings {

	/** A template such as {@code #{#id}}, or a variable such as {@code #id}. */
	private static final Pattern EXPRESSION = Pattern.compile("#\\{|(?<!\\w)#[a-zA-Z_]");

	private static final Pattern ARGUMENT = Pattern.compile("(?<!['\\w])#(?!this\\b|root\\b)[a-zA-Z_]");

	/** A placeholder that is not escaped, with at most one level of nested braces. */
	private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\\\)\\$\\{(?:[^{}]|\\{[^{}]*})*}");

	private final PropertyResolver properties;

	private final BeanFactory beans;

	DeclaredStrings(PropertyResolver properties, BeanFactory beans) {
		this.properties = properties;
		this.beans = beans;
	}

	@Nullable String name(String declared, DeclarationSite declaration) {
		if (declared.isEmpty()) {
			return null;
		}
		if (EXPRESSION.matcher(declared).find()) {
			throw declaration.invalid("name", declared,
					"is an expression, but names are constants: they are used to look up configuration and to tag "
							+ "meters",
					declaration.isJob()
							? "Use a placeholder, as in job-${shop.region}. If the name varies between calls, use "
									+ "@DistributedLock with a key instead: see " + Guides.URL
									+ "guides/jobs.md#run-a-job-for-each-tenant"
							: "Move the part that varies between calls to 'key'.");
		}
		String name = resolve("name", declared, declaration);
		try {
			LockKey.of(name);
		}
		catch (InvalidLockKeyException ex) {
			throw declaration.invalid("name", declared,
					(name.isBlank()) ? "is blank" : "cannot name a lock: " + ex.getMessage(), "Give the lock a name.",
					ex);
		}
		rejectPaddedPlaceholders("name", declared, name, declaration);
		if (Padding.isAround(name)) {
			throw declaration.invalid("name", declared, Padding.problem(name), Padding.remedy(name) + ".");
		}
		return name;
	}

	/**
	 * Rejects a property whose padding becomes part of a lock's identity, as in
	 * <code>${region}-orders</code>.
	 * @param constant the constant text in that identity
	 */
	void rejectPaddedPlaceholders(String attribute, String declared, String constant, DeclarationSite declaration) {
		for (MatchResult placeholder : PLACEHOLDER.matcher(declared).results().toList()) {
			String value = resolve(attribute, placeholder.group(), declaration);
			if (Padding.isAround(value) && constant.contains(value)) {
				throw declaration.invalid(attribute, declared,
						"contains " + placeholder.group() + ", whose value " + Padding.problem(value),
						Padding.remedy(value) + ".");
			}
		}
	}

	/**
	 * Reads the options. Durations are {@code 500ms}, {@code PT5S}, a placeholder or an
	 * expression.
	 */
	LockOptions options(DistributedLock lock, DeclarationSite declaration) {
		LockOptions.Builder options = LockOptions.builder()
			.declaredBy(new DeclaringMethod(declaration.location(), declaration.isJob() || declaration.isScheduled()))
			.maxWaiting((lock.maxWaiting() >= 0) ? lock.maxWaiting() : null);
		duration("waitTime", lock.waitTime(), declaration, (time) -> options.waitTime(time).build());
		duration("leaseTime", lock.leaseTime(), declaration, (time) -> options.leaseTime(time).build());
		duration("maxHold", lock.maxHold(), declaration, (time) -> options.maxHold(time).build());
		duration("warnAfter", lock.warnAfter(), declaration, (time) -> options.warnAfter(time).build());
		duration("holdAtLeast", lock.holdAtLeast(), declaration, (time) -> options.holdAtLeast(time).build());
		return options.build();
	}

	/**
	 * Reads a duration, which needs a unit.
	 * @param <T> the type of the result
	 * @param attribute the name of the attribute
	 * @param declared its value
	 * @param declaration where it is declared
	 * @param use receives the duration, and throws an {@link IllegalArgumentException} if
	 * it is out of range
	 * @return what that function returns, {@code null} if the attribute is empty
	 */
	public <T> @Nullable T duration(String attribute, String declared, DeclarationSite declaration,
			Function<Duration, T> use) {
		if (declared.isEmpty()) {
			return null;
		}
		String resolved = evaluate(attribute, declared, declaration).trim();
		String subject = resolved.equals(declared) ? "" : "(resolved to \"" + resolved + "\") ";
		Duration duration;
		try {
			duration = parse(resolved);
		}
		catch (IllegalArgumentException | ArithmeticException ex) {
			throw declaration.invalid(attribute, declared, subject + "cannot be used: " + ex.getMessage(),
					"Use a duration such as 500ms, 5s, 24h or PT5S.");
		}
		try {
			return use.apply(duration);
		}
		catch (IllegalArgumentException ex) {
			throw declaration.invalid(attribute, declared, subject + "cannot be used: " + ex.getMessage(),
					withinBounds(attribute), ex);
		}
	}

	/** Resolves placeholders, and then expressions, once, as for {@code @Value}. */
	private String evaluate(String attribute, String declared, DeclarationSite declaration) {
		String resolved = resolve(attribute, declared, declaration);
		if (!resolved.contains("#{") || !(this.beans instanceof ConfigurableBeanFactory factory)) {
			return resolved;
		}
		if (ARGUMENT.matcher(resolved).find()) {
			throw declaration.invalid(attribute, declared, "refers to an argument, but is evaluated once, at startup",
					"For a duration that varies between calls, use LockOperations.");
		}
		try {
			return String.valueOf(new EmbeddedValueResolver(factory).resolveStringValue(resolved));
		}
		catch (BeanExpressionException ex) {
			throw declaration.invalid(attribute, declared,
					"cannot be evaluated: " + NestedExceptionUtils.getMostSpecificCause(ex).getMessage(),
					"It is evaluated once, before this bean is created. Refer to a bean that does not depend on this "
							+ "one, as in #{@settings.lease}, or use a placeholder.",
					ex);
		}
	}

	private static String withinBounds(String attribute) {
		return switch (attribute) {
			case "waitTime" -> "Use 0 to try once, or a duration such as 500ms or 5s.";
			case "leaseTime" ->
				"Use a duration within these limits; it can be shorter than the method's running time, because the "
						+ "lease is renewed while the method runs.";
			default -> "Use a duration within these limits, or 0 for none.";
		};
	}

	private static Duration parse(String text) {
		if (text.equals("0")) {
			return Duration.ZERO;
		}
		if (lacksUnit(text)) {
			throw new IllegalArgumentException("'" + text + "' is not a duration: it has no unit");
		}
		return DurationFormatterUtils.detectAndParse(text);
	}

	/**
	 * Returns whether a duration is a bare number, which Spring would read as
	 * milliseconds.
	 * @param text the duration
	 * @return whether it has no unit
	 */
	public static boolean lacksUnit(String text) {
		return text.matches("[-+\\d\\s]*");
	}

	/**
	 * Resolves placeholders as for {@code @Value}.
	 * @param attribute the name of the attribute
	 * @param declared its value
	 * @param declaration where it is declared
	 * @return the value without placeholders
	 */
	public String resolve(String attribute, String declared, DeclarationSite declaration) {
		try {
			String resolved = (this.beans instanceof ConfigurableBeanFactory factory)
					? Objects.toString(factory.resolveEmbeddedValue(declared), "") : declared;
			// Spring's default resolver ignores unknown placeholders.
			return resolved.contains("${") ? this.properties.resolveRequiredPlaceholders(declared) : resolved;
		}
		catch (IllegalArgumentException ex) {
			throw declaration.invalid(attribute, declared,
					"has a placeholder that cannot be resolved: " + ex.getMessage(),
					"Set the property, or give the placeholder a default as in ${property:default}.", ex);
		}
	}

}
