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
package dev.distributedlock.autoconfigure.settings;

import java.time.Duration;
import java.util.function.UnaryOperator;

import dev.distributedlock.interceptor.declaration.DeclaredStrings;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Rejects durations under {@code distributed-lock} that have no unit, as the annotations
 * do. Spring Boot reads {@code 5} as milliseconds.
 */
public final class DurationUnitCheck implements ConfigurationPropertiesBindHandlerAdvisor {

	private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("distributed-lock");

	private final UnaryOperator<String> placeholders;

	public DurationUnitCheck(UnaryOperator<String> placeholders) {
		this.placeholders = placeholders;
	}

	@Override
	public BindHandler apply(BindHandler handler) {
		return new AbstractBindHandler(handler) {
			@Override
			public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
					Object result) {
				ConfigurationProperty property = context.getConfigurationProperty();
				if (result instanceof Duration time && !time.isZero() && property != null && ROOT.isAncestorOf(name)) {
					check(name, DurationUnitCheck.this.placeholders.apply(property.getValue().toString()));
				}
				return super.onSuccess(name, target, context, result);
			}
		};
	}

	private static void check(ConfigurationPropertyName name, String text) {
		if (DeclaredStrings.lacksUnit(text)) {
			throw new InvalidConfigurationPropertyValueException(name.toString(), text,
					"It has no unit. Write " + text + "s for seconds, or " + text + "ms for milliseconds.");
		}
	}

}
