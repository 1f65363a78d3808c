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

import dev.distributedlock.internal.Guides;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Reports why a store could not be used and what to check.
 */
// Runs before Spring Boot's analyzers, one of which would report only the cause (several
// beans of one type) and suggest @Qualifier.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StoreStartupFailureAnalyzer extends AbstractFailureAnalyzer<StoreStartupException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, StoreStartupException cause) {
		String action = "%s%n%nSee also %s".formatted(cause.action(),
				Guides.URL + "production/troubleshooting.md#startup-fails");
		return new FailureAnalysis(String.valueOf(cause.getMessage()), action, cause);
	}

}
