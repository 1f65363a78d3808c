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
package dev.distributedlock.upgrade;

import java.util.stream.Collectors;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.util.TestPropertyValues;

/**
 * Builds the applications that follow the upgrade steps, on the in-memory store.
 */
final class Applications {

	private Applications() {
	}

	static SpringApplicationBuilder without(String excludedPackages, Class<?>... beans) {
		String excluded = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.matches(".*\\.(" + excludedPackages + ")\\..*"))
			.collect(Collectors.joining(","));
		return new SpringApplicationBuilder(Root.class).sources(beans)
			.registerShutdownHook(false)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "distributed-lock.store=in-memory")
			// Takes precedence over the system property of .ci/older-boot.
			.initializers(TestPropertyValues.of("spring.autoconfigure.exclude=" + excluded)::applyTo);
	}

	@EnableAutoConfiguration
	static class Root {

	}

}
