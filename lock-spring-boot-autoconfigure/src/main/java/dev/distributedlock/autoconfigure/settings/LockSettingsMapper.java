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
import java.util.LinkedHashMap;
import java.util.Map;

import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.engine.LockRegistryBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationStyle;

/**
 * Maps properties to {@link LockSettings}. Errors name the property that has an invalid
 * value.
 */
public final class LockSettingsMapper {

	private LockSettingsMapper() {
	}

	/**
	 * Returns the settings.
	 * @param properties the bound properties
	 * @return the settings
	 */
	public static LockSettings map(DistributedLockProperties properties) {
		Duration commandTimeout = properties.commandTimeout();
		if (commandTimeout != null && (commandTimeout.isZero() || commandTimeout.isNegative())) {
			throw invalid("command-timeout", commandTimeout, "It must be positive");
		}
		Duration shutdownTimeout = properties.shutdownTimeout();
		if (shutdownTimeout.isNegative()) {
			throw invalid("shutdown-timeout", shutdownTimeout, "It must not be negative");
		}
		DistributedLockProperties.HandOver handOver = properties.handOver();
		if (handOver.maxPasses() < 0 || handOver.maxPasses() > LockRegistryBuilder.MAX_PASSES) {
			throw invalid("hand-over.max-passes", handOver.maxPasses(),
					"It must be between 0 and " + LockRegistryBuilder.MAX_PASSES);
		}
		if (handOver.maxTime().isZero() || handOver.maxTime().isNegative()) {
			throw invalid("hand-over.max-time", handOver.maxTime(), "It must be positive");
		}
		return settings(properties.defaults(), properties.locks());
	}

	private static LockSettings settings(LockProperties defaults, Map<String, LockProperties> locks) {
		if (defaults.permits() != null) {
			throw invalid("defaults.permits", defaults.permits(),
					"Set it for one lock: distributed-lock.locks.<name>.permits");
		}
		Map<String, LockOptions> overrides = new LinkedHashMap<>();
		locks.forEach((name, lock) -> overrides.put(name, lock.options()));
		LockSettings settings = new LockSettings(defaults.options(), overrides);
		checkConsistency("defaults", settings, defaults);
		for (Map.Entry<String, LockProperties> lock : locks.entrySet()) {
			checkConsistency("locks." + lock.getKey(), settings, lock.getValue());
			Integer permits = lock.getValue().permits();
			settings = (permits != null) ? settings.withPermits(lock.getKey(), permits) : settings;
		}
		return settings;
	}

	private static void checkConsistency(String path, LockSettings settings, LockProperties lock) {
		String name = path.substring(path.indexOf('.') + 1);
		ConfiguredValues.use("distributed-lock." + path + ".hold-at-least", lock.holdAtLeast(),
				() -> settings.resolve(name, LockOptions.NONE));
	}

	private static InvalidConfigurationPropertyValueException invalid(String property, @Nullable Object value,
			@Nullable String reason) {
		Object shown = (value instanceof Duration time) ? DurationStyle.SIMPLE.print(time) : value;
		return new InvalidConfigurationPropertyValueException("distributed-lock." + property, shown, reason);
	}

}
