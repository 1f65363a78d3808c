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
package dev.distributedlock.comparison;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.distributedlock.testsupport.RedisServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Runs each test of a subclass twice, once for each {@link Side}, with the same
 * assertions. A warning or an error in the library's log fails the test. A test that has
 * another outcome with the library names the {@link Difference}, which must then occur.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(Side.class)
@ExtendWith(OutputCaptureExtension.class)
abstract class Comparison {

	static final JsonMapper JSON = JsonMapper.builder().findAndAddModules().build();

	/** They take seconds to start, so they live as long as the shared Redis server. */
	private static final Map<Side, GenericApplicationContext> SHOPS = new EnumMap<>(Side.class);

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	private final List<Difference> expectedWarnings = new ArrayList<>();

	private final List<Difference> toleratedWarnings = new ArrayList<>();

	@Parameter
	private Side side;

	private CapturedOutput output;

	@BeforeEach
	void prepare(CapturedOutput output, TestInfo test) {
		// For the report of a failure, in which Maven only numbers the parameters.
		LoggerFactory.getLogger(getClass()).info("{} with {}", test.getDisplayName(), this.side);
		this.output = output;
		RedisServer.shared();
	}

	@AfterEach
	void checkWarningsAndClose() throws Exception {
		try {
			awaitExpectedWarnings();
			assertThat(warnings()
				.filter((line) -> this.toleratedWarnings.stream().noneMatch((each) -> each.matches(line))))
				.as("warnings, of which only %s are expected", this.expectedWarnings)
				.hasSameSizeAs(this.expectedWarnings);
		}
		finally {
			while (!this.resources.isEmpty()) {
				this.resources.pop().close();
			}
		}
	}

	/**
	 * Returns a bean of the web application that the tests share, and adds it if it is
	 * new. Most warnings are logged once for each method, so a test that expects one
	 * needs its own method or application.
	 */
	<T> T shared(Class<T> type) {
		GenericApplicationContext shop = SHOPS.computeIfAbsent(this.side,
				(side) -> (GenericApplicationContext) Setup.WEB.application(side).run());
		if (shop.getBeanNamesForType(type).length == 0) {
			shop.registerBean(type);
		}
		return shop.getBean(type);
	}

	/** Starts a minimal application, so that all startup checks see the bean. */
	<T> T startWith(Class<T> bean, String... properties) {
		return start(application(Setup.MINIMAL, bean).properties(properties)).getBean(bean);
	}

	ConfigurableApplicationContext start(Setup setup, Class<?>... beans) {
		return start(application(setup, beans));
	}

	ConfigurableApplicationContext start(SpringApplicationBuilder application) {
		return closeAfterTest(application.run());
	}

	SpringApplicationBuilder application(Setup setup, Class<?>... beans) {
		return setup.application(this.side, beans);
	}

	<T extends AutoCloseable> T closeAfterTest(T resource) {
		this.resources.push(resource);
		return resource;
	}

	boolean usesLibrary() {
		return this.side == Side.LIBRARY;
	}

	/**
	 * Asserts that the code succeeds with the plain aspect, and fails with the library.
	 */
	void assertOnlyLibraryFails(Difference difference, ThrowingCallable code) {
		if (usesLibrary()) {
			difference.assertCaused(catchThrowable(code));
		}
		else {
			assertThatNoException().isThrownBy(code);
		}
	}

	/** Requires the library to log this warning exactly once during the test. */
	void expectWarning(Difference difference) {
		if (usesLibrary()) {
			this.expectedWarnings.add(difference);
		}
	}

	/** Allows a warning that depends on timing. Another test must expect it. */
	void tolerateWarning(Difference difference) {
		this.toleratedWarnings.add(difference);
	}

	void awaitExpectedWarnings() {
		for (Difference expected : this.expectedWarnings) {
			Waits.until("a warning for " + expected, () -> warnings().anyMatch(expected::matches));
		}
	}

	private Stream<String> warnings() {
		return this.output.getOut()
			.lines()
			.filter((line) -> line.contains("WARN dev.distributedlock") || line.contains("ERROR dev.distributedlock"));
	}

}
