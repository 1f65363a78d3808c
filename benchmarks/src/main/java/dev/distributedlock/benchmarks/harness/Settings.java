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
package dev.distributedlock.benchmarks.harness;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.boot.convert.DurationStyle;

/**
 * The settings that the user has specified with {@code -Dname=value} before {@code -jar}.
 */
public final class Settings {

	/** The setting for an option of ShedLock that is off by default. */
	public static final String SHEDLOCK_SAFE_UPDATE = "shedlock.safe-update";

	/** The prefix of settings for the library under test. */
	private static final String OURS = "ours.";

	/** The settings that a child process inherits. */
	private static final List<String> INHERITED = List.of("rivals", "instances", "rounds", "slice", "long-slice",
			"warmup", "commit", SHEDLOCK_SAFE_UPDATE);

	private Settings() {
	}

	public static int number(String name, int defaultValue) {
		return numbers(name, Integer.toString(defaultValue)).get(0);
	}

	public static List<Integer> numbers(String name, String defaultValues) {
		return words(name, defaultValues).stream().map(Integer::valueOf).toList();
	}

	public static List<String> words(String name, String defaultValues) {
		return Arrays.stream(System.getProperty(name, defaultValues).split(","))
			.map(String::trim)
			.filter((word) -> !word.isEmpty())
			.toList();
	}

	/** Returns a duration such as {@code 600us}, {@code 1ms} or {@code 30s}. */
	public static Duration duration(String name, String defaultValue) {
		return DurationStyle.detectAndParse(System.getProperty(name, defaultValue));
	}

	/**
	 * Returns the settings of the library: {@code -Dours.x=y} is
	 * {@code distributed-lock.x=y}.
	 * @return names and values
	 */
	public static Map<String, Object> ofOurs() {
		Map<String, Object> properties = new LinkedHashMap<>();
		System.getProperties().stringPropertyNames().stream().sorted().forEach((name) -> {
			if (name.startsWith(OURS)) {
				properties.put("distributed-lock." + name.substring(OURS.length()), System.getProperty(name));
			}
		});
		return properties;
	}

	/**
	 * Returns the command line options that give a child process the same settings.
	 * @return options of the form {@code -Dname=value}
	 */
	static List<String> forChild() {
		return System.getProperties()
			.stringPropertyNames()
			.stream()
			.filter((name) -> name.startsWith(OURS) || INHERITED.contains(name))
			.map((name) -> "-D" + name + "=" + System.getProperty(name))
			.toList();
	}

}
