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
package dev.distributedlock.idempotency;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Reports a list of secrets that cannot be bound, for example because its indexes have a
 * gap. Precedes the analyzers of Spring Boot, which would show the values.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class OtherSecretsFailureAnalyzer extends AbstractFailureAnalyzer<BindException> {

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BindException cause) {
		if (!cause.getName().toString().startsWith(IdempotencyProperties.OTHER_SECRETS)) {
			return null;
		}
		return new FailureAnalysis(
				"The property '" + IdempotencyProperties.OTHER_SECRETS
						+ "' cannot be bound to a list of strings (the values are not shown).",
				"Number its entries from 0 without gaps, and check their placeholders. In YAML, put each secret in quotes.",
				cause);
	}

}
