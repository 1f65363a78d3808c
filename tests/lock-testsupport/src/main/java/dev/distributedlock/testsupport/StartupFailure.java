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
package dev.distributedlock.testsupport;

import java.util.stream.Stream;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The failure analysis that Spring Boot reports when an application fails to start.
 */
public final class StartupFailure {

	private StartupFailure() {
	}

	/**
	 * Calls all analyzers, as Spring Boot does.
	 * @param context the context that did not start
	 * @return the first analysis
	 */
	public static FailureAnalysis analysis(AssertableApplicationContext context) {
		Throwable failure = context.getStartupFailure();
		assertThat(failure).isNotNull();
		return SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class, FailureHandler.handleMessage((message, problem) -> {
			}))
			.stream()
			.flatMap((analyzer) -> analyze(analyzer, failure))
			.findFirst()
			.orElseThrow();
	}

	private static Stream<FailureAnalysis> analyze(FailureAnalyzer analyzer, Throwable failure) {
		try {
			return Stream.ofNullable(analyzer.analyze(failure));
		}
		// Spring Boot 3.5 also registers analyzers for libraries that are absent.
		catch (NoClassDefFoundError | TypeNotPresentException ex) {
			return Stream.empty();
		}
	}

}
