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
package dev.distributedlock.autoconfigure.store;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationStyle;

/**
 * Creates objects from configured values.
 */
public final class ConfiguredValues {

	/**
	 * A placeholder of Spring or Kubernetes. Within other text, it needs a longer name,
	 * which a random value does not contain by chance.
	 */
	private static final Pattern PLACEHOLDER = Pattern
		.compile("^\\$\\{[\\w.-]+}$|\\$\\{[\\w./\\[\\]-]{4,}}|\\$\\([\\w.-]{4,}\\)");

	private ConfiguredValues() {
	}

	/**
	 * Creates an object. If the values are rejected, the exception names the property.
	 * @param <T> the type of the object
	 * @param property the property that has the values
	 * @param values the values, without secrets
	 * @param creation creates the object or throws an {@link IllegalArgumentException}
	 * @return the object
	 */
	public static <T> T use(String property, @Nullable Object values, Supplier<T> creation) {
		try {
			return creation.get();
		}
		catch (IllegalArgumentException ex) {
			Object shown = (values instanceof Duration time) ? DurationStyle.SIMPLE.print(time) : values;
			throw new InvalidConfigurationPropertyValueException(property, shown, ex.getMessage());
		}
	}

	/**
	 * Applies a secret. If it is rejected, the exception names only the property, because
	 * Spring Boot's report of an invalid property would show its value.
	 * @param property the property that has the secret
	 * @param use applies the secret or throws an {@link IllegalArgumentException}
	 */
	public static void useSecret(String property, Runnable use) {
		try {
			use.run();
		}
		catch (IllegalArgumentException ex) {
			// Without the cause, in which a security provider may quote the key.
			throw new StoreStartupException(
					"The property '" + property + "' is invalid (the value is not shown): " + ex.getMessage() + ".",
					"Use a long random value, or remove the property.", null);
		}
	}

	/**
	 * Returns whether a value contains an unresolved placeholder, which Spring Boot binds
	 * as it is.
	 * @param value the bound value
	 * @return {@code true} for a value such as <code>${LOCK_SECRET}</code>
	 */
	public static boolean isPlaceholder(String value) {
		return PLACEHOLDER.matcher(value).find();
	}

}
