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
package dev.distributedlock.build;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

import static org.assertj.core.api.Assertions.assertThat;

class FailureOutputTests {

	@Test
	void failureShowsWhatAllThreadsPrintedDuringItsOwnTest() {
		assertThat(outputOfFailure(FailingTest.class)).contains("from another thread", "on the error stream")
			.doesNotContain("from the test that passed");
	}

	@Test
	void failedSetupShowsTheEndOfALongOutput() {
		assertThat(outputOfFailure(FailingSetup.class)).contains("earlier bytes are in target/surefire-reports")
			.doesNotContain("first line")
			.endsWith("last line")
			.hasSizeLessThan(FailureOutput.MAX_BYTES + 200);
	}

	@Test
	void failedConstructorShowsItsOutput() {
		assertThat(outputOfFailure(FailingConstructor.class)).contains("while starting");
	}

	@Test
	void failedDynamicTestShowsItsOutput() {
		assertThat(outputOfFailure(FailingDynamicTest.class)).contains("from the dynamic test");
	}

	private static String outputOfFailure(Class<?> tests) {
		Throwable failure = EngineTestKit.engine("junit-jupiter")
			.selectors(DiscoverySelectors.selectClass(tests))
			.execute()
			.allEvents()
			.failed()
			.stream()
			.flatMap((event) -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
			.findFirst()
			.orElseThrow();
		assertThat(failure.getSuppressed()).hasSize(1);
		return failure.getSuppressed()[0].toString();
	}

	@ExtendWith(FailureOutput.class)
	@TestMethodOrder(MethodOrderer.MethodName.class)
	static class FailingTest {

		@Test
		void first() {
			System.out.println("from the test that passed");
		}

		@Test
		void second() {
			CompletableFuture.runAsync(() -> System.out.println("from another thread")).join();
			System.err.println("on the error stream");
			throw new AssertionError("planted");
		}

	}

	@ExtendWith(FailureOutput.class)
	static class FailingConstructor {

		FailingConstructor() {
			System.out.println("while starting");
			throw new IllegalStateException("planted");
		}

		@Test
		void neverRuns() {
		}

	}

	@ExtendWith(FailureOutput.class)
	static class FailingDynamicTest {

		@TestFactory
		DynamicTest fails() {
			return DynamicTest.dynamicTest("planted", () -> {
				System.out.println("from the dynamic test");
				throw new AssertionError("planted");
			});
		}

	}

	@ExtendWith(FailureOutput.class)
	static class FailingSetup {

		@BeforeAll
		static void fail() {
			System.out.print("first line\n" + "-\n".repeat(FailureOutput.MAX_BYTES) + "last line");
			throw new IllegalStateException("planted");
		}

		@Test
		void neverRuns() {
		}

	}

}
