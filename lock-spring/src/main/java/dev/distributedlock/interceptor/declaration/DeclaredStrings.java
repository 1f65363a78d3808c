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
import java.util.function.BiFunction;
import java.util.regex.Pattern;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.interceptor.DeclarationSite;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.PropertyResolver;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/**
 * Reads the string attributes of an annotation and resolves their placeholders.
 */
final class DeclaredStrings {

	/** A template such as {@code #{#id}}, or a variable such as {@code #id}. */
	private static final Pattern EXPRESSION = Pattern.compile("#\\{|(?<!\\w)#[a-zA-Z_]");

	private final PropertyResolver properties;

	DeclaredStrings(PropertyResolver properties) {
		this.properties = properties;
	}

	@Nullable String name(String declared, DeclarationSite declaration) {
		if (declared.isEmpty()) {
			return null;
		}
		if (EXPRESSION.matcher(declared).find()) {
			throw declaration.invalid("name", declared,
					"is an expression, but names are constants: they are used to look up configuration and to tag "
							+ "meters",
					"Move the part that varies between calls to 'key'.");
		}
		String name = resolve("name", declared, declaration);
		try {
			LockKey.of(name);
			return name;
		}
		catch (InvalidLockKeyException ex) {
			throw declaration.invalid("name", declared,
					(name.isBlank()) ? "is blank" : "cannot name a lock: " + ex.getMessage(),
					"Give the lock a name, or omit the attribute.", ex);
		}
	}

	/** Reads the options. Durations are {@code 500ms}, {@code PT5S} or a placeholder. */
	LockOptions options(DistributedLock lock, DeclarationSite declaration) {
		LockOptions waitTime = time("waitTime", lock.waitTime(), declaration, LockOptions.Builder::waitTime);
		LockOptions leaseTime = time("leaseTime", lock.leaseTime(), declaration, LockOptions.Builder::leaseTime);
		LockOptions maxHold = time("maxHold", lock.maxHold(), declaration, LockOptions.Builder::maxHold);
		LockOptions holdAtLeast = time("holdAtLeast", lock.holdAtLeast(), declaration,
				LockOptions.Builder::holdAtLeast);
		LockOptions maxWaiting = LockOptions.builder()
			.maxWaiting((lock.maxWaiting() >= 0) ? lock.maxWaiting() : null)
			.build();
		return waitTime.orElse(leaseTime).orElse(maxHold).orElse(holdAtLeast).orElse(maxWaiting);
	}

	private LockOptions time(String attribute, String declared, DeclarationSite declaration,
			BiFunction<LockOptions.Builder, Duration, LockOptions.Builder> option) {
		if (declared.isEmpty()) {
			return LockOptions.NONE;
		}
		String resolved = resolve(attribute, declared, declaration).trim();
		String subject = resolved.equals(declared) ? "" : "(resolved to \"" + resolved + "\") ";
		Duration duration;
		try {
			duration = duration(resolved);
		}
		catch (IllegalArgumentException | ArithmeticException ex) {
			throw declaration.invalid(attribute, declared, subject + "cannot be used: " + ex.getMessage(),
					"Use a duration such as 500ms, 5s, 2m or PT5S.", ex);
		}
		try {
			return option.apply(LockOptions.builder(), duration).build();
		}
		catch (IllegalArgumentException ex) {
			throw declaration.invalid(attribute, declared, subject + "cannot be used: " + ex.getMessage(),
					withinBounds(attribute), ex);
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

	private static Duration duration(String text) {
		if (text.equals("0")) {
			return Duration.ZERO;
		}
		if (text.chars().allMatch((c) -> Character.isDigit(c) || c == '-' || c == '+')) {
			throw new IllegalArgumentException("'" + text + "' is not a duration: it has no unit");
		}
		return DurationFormatterUtils.detectAndParse(text);
	}

	String resolve(String attribute, String declared, DeclarationSite declaration) {
		try {
			return this.properties.resolveRequiredPlaceholders(declared);
		}
		catch (IllegalArgumentException ex) {
			throw declaration.invalid(attribute, declared,
					"has a placeholder that cannot be resolved: " + ex.getMessage(),
					"Set the property, or give the placeholder a default as in ${property:default}.", ex);
		}
	}

}
