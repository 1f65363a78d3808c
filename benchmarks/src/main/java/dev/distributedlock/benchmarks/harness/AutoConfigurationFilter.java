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

import java.util.Arrays;
import java.util.stream.Collectors;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;

/**
 * Switches auto-configurations off, because all benchmarks share one class path.
 */
public final class AutoConfigurationFilter {

	private AutoConfigurationFilter() {
	}

	/**
	 * Returns the property that excludes the auto-configurations of some packages.
	 * @param packages the packages, which include their subpackages
	 * @return the property, as {@code name=value}
	 */
	public static String excluding(String... packages) {
		return ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((type) -> Arrays.stream(packages).anyMatch((name) -> type.startsWith(name + ".")))
			.collect(Collectors.joining(",", "spring.autoconfigure.exclude=", ""));
	}

}
