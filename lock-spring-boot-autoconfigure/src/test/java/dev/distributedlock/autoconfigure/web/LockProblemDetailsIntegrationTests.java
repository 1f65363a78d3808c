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
package dev.distributedlock.autoconfigure.web;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockShutdownException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.http.codec.autoconfigure.CodecsAutoConfiguration;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.HandlerMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests with a servlet and a reactive application on real ports. */
@Tag("merge")
class LockProblemDetailsIntegrationTests {

	private static final String TYPES = "urn:problem-type:distributed-lock:";

	private static final Map<String, Integer> STATUS = Map.of("busy", 409, "stale-token", 409, "interrupted", 503,
			"shutting-down", 503, "store-unavailable", 503, "lock-lost", 500, "deadlock", 500, "invalid-key", 400);

	static Stream<Class<?>> applications() {
		return Stream.of(Servlet.class, Reactive.class, ServletWithCatchAll.class, ReactiveWithCatchAll.class);
	}

	@ParameterizedTest
	@MethodSource("applications")
	void exceptionsBecomeProblemsWithoutTheKey(Class<?> application) {
		try (Running running = new Running(application)) {
			STATUS.forEach((failure, status) -> {
				verify(running, "/fail/" + failure, failure, status);
				verify(running, "/later/" + failure, failure, status);
			});
			running.get("/fail/busy").expectHeader().valueEquals(HttpHeaders.RETRY_AFTER, "3");
			running.get("/fail/lock-lost").expectHeader().doesNotExist(HttpHeaders.RETRY_AFTER);
			running.get("/fail/store-unavailable").expectHeader().doesNotExist(HttpHeaders.RETRY_AFTER);
			verify(running, "/fail/lock-lost-before", "lock-lost", 503);
		}
	}

	private static void verify(Running running, String path, String failure, int status) {
		WebTestClient.ResponseSpec answer = running.get(path);
		answer.expectStatus().isEqualTo(status);
		answer.expectHeader().contentType(MediaType.APPLICATION_PROBLEM_JSON);
		WebTestClient.BodyContentSpec body = answer.expectBody();
		body.jsonPath("$.type").isEqualTo(TYPES + failure);
		body.jsonPath("$.status").isEqualTo(status);
		body.jsonPath("$.title").isNotEmpty();
		body.consumeWith((exchange) -> assertThat(exchange.getResponseBody()).asString()
			.contains(failure)
			.doesNotContain("stock", "secret"));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void messageIsIncludedWhenConfigured(Class<?> application) {
		try (Running running = new Running(application,
				"--distributed-lock.web.problem-details.include-message=true")) {
			running.get("/fail/busy")
				.expectBody()
				.jsonPath("$.detail")
				.value(String.class, (detail) -> contains(detail, "'stock:secret' not acquired within 2.5s"));
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Servlet.class, Reactive.class })
	void exceptionsAreNotHandledWhenDisabled(Class<?> application) {
		try (Running running = new Running(application, "--distributed-lock.web.problem-details.enabled=false")) {
			running.get("/fail/busy").expectStatus().isEqualTo(500);
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { ServletWithHandler.class, ReactiveWithHandler.class })
	void handlerThatNamesTheExceptionWins(Class<?> application) {
		try (Running running = new Running(application)) {
			for (String path : List.of("/fail/", "/later/")) {
				running.get(path + "busy").expectStatus().isOk().expectBody(String.class).isEqualTo("busy, handled");
				verify(running, path + "stale-token", "stale-token", 409);
			}
		}
	}

	static Stream<Arguments> handlersInOtherPlaces() {
		return applications().flatMap((application) -> Stream.of(StarterErrors.class, SelectiveErrors.class)
			.map((handlers) -> Arguments.of(application, handlers)));
	}

	@ParameterizedTest
	@MethodSource("handlersInOtherPlaces")
	void handlerOfTheApplicationWinsWhereverItIsDeclared(Class<?> application, Class<?> handlers) {
		try (Running running = new Running(application, "--errors=" + handlers.getSimpleName())) {
			for (String path : List.of("/fail/busy", "/later/busy", "/joined/busy")) {
				running.get(path).expectStatus().isEqualTo(423).expectBody(String.class).isEqualTo("stock");
			}
			for (String type : List.of("text/plain", "text/csv")) {
				running.client.get()
					.uri("/fail/shutting-down")
					.header(HttpHeaders.ACCEPT, type)
					.exchange()
					.expectBody(String.class)
					.isEqualTo(type);
			}
			verify(running, "/fail/stale-token", "stale-token", 409);
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Servlet.class, Reactive.class })
	void handlerInAParentContextWins(Class<?> application) {
		try (ConfigurableApplicationContext parent = new SpringApplicationBuilder(StarterErrors.class)
			.web(WebApplicationType.NONE)
			.run("--errors=StarterErrors"); Running running = new Running(parent, application, "--errors=none")) {
			running.get("/fail/busy").expectStatus().isEqualTo(423);
			running.get("/own/store-unavailable").expectStatus().isEqualTo(402);
		}
	}

	/** An aspect has translated the lock exception, and kept it as the cause. */
	@ParameterizedTest
	@MethodSource("handlersInOtherPlaces")
	void handlerOfAnApplicationExceptionWinsWhereverItIsDeclared(Class<?> application, Class<?> handlers) {
		boolean catchAll = application.getSimpleName().endsWith("CatchAll");
		try (Running running = new Running(application, "--errors=" + handlers.getSimpleName())) {
			running.get("/own/store-unavailable")
				.expectStatus()
				.isEqualTo(catchAll ? 500 : 402)
				.expectBody(String.class)
				.isEqualTo(catchAll ? "charged, but not booked" : "failWithOwnException");
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Servlet.class, ServletWithCatchAll.class })
	void browserGetsTheErrorPage(Class<?> application) {
		try (Running running = new Running(application)) {
			WebTestClient.ResponseSpec page = running.client.get()
				.uri("/fail/busy")
				.header(HttpHeaders.ACCEPT, "text/html,application/xhtml+xml,*/*;q=0.8")
				.exchange();
			page.expectStatus().isEqualTo(409);
			page.expectHeader().valueEquals(HttpHeaders.RETRY_AFTER, "3");
			page.expectHeader().contentTypeCompatibleWith(MediaType.TEXT_HTML);
			page.expectBody(String.class)
				.value((text) -> assertThat(text).contains("another request is working on the same resource")
					.doesNotContain("stock", "secret"));
		}
	}

	/** The card was charged before the lock was rejected. */
	@ParameterizedTest
	@ValueSource(classes = { ServletWithCatchAll.class, ReactiveWithCatchAll.class })
	void applicationExceptionIsLeftToTheApplication(Class<?> application) {
		try (Running running = new Running(application)) {
			for (String path : List.of("/own/busy", "/own/later/busy")) {
				running.get(path)
					.expectStatus()
					.isEqualTo(500)
					.expectBody(String.class)
					.isEqualTo("charged, but not booked");
			}
		}
	}

	@ParameterizedTest
	@MethodSource("applications")
	@ExtendWith(OutputCaptureExtension.class)
	void committedResponseIsAborted(Class<?> application, CapturedOutput output) {
		try (Running running = new Running(application)) {
			assertThatException().isThrownBy(() -> running.get("/stream/lock-lost").expectBody().returnResult());
		}
		assertThat(output).contains("was lost").doesNotContain("Answered with", "Failure in @ExceptionHandler");
	}

	private static void contains(String text, String part) {
		assertThat(text).contains(part);
	}

	/** An application on a free port. */
	private static final class Running implements AutoCloseable {

		private final ConfigurableApplicationContext context;

		private final WebTestClient client;

		Running(Class<?> application, String... arguments) {
			this(null, application, arguments);
		}

		Running(@Nullable ApplicationContext parent, Class<?> application, String... arguments) {
			String[] all = Stream
				.concat(Stream.of("--server.port=0", "--server.address=127.0.0.1"), Stream.of(arguments))
				.toArray(String[]::new);
			this.context = new SpringApplicationBuilder(application)
				.web((Servlet.class.isAssignableFrom(application)) ? WebApplicationType.SERVLET
						: WebApplicationType.REACTIVE)
				.initializers((context) -> context.setParent(parent))
				.run(all);
			this.client = WebTestClient.bindToServer()
				.baseUrl("http://127.0.0.1:" + this.context.getEnvironment().getProperty("local.server.port"))
				.build();
		}

		WebTestClient.ResponseSpec get(String path) {
			return this.client.get().uri(path).exchange();
		}

		@Override
		public void close() {
			this.context.close();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ TomcatServletWebServerAutoConfiguration.class, DispatcherServletAutoConfiguration.class,
			WebMvcAutoConfiguration.class, ErrorMvcAutoConfiguration.class, JacksonAutoConfiguration.class,
			HttpMessageConvertersAutoConfiguration.class, LockProblemDetailsAutoConfiguration.class, Starter.class })
	@Import(FailingShop.class)
	static class Servlet {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ NettyReactiveWebServerAutoConfiguration.class, HttpHandlerAutoConfiguration.class,
			WebFluxAutoConfiguration.class, JacksonAutoConfiguration.class, CodecsAutoConfiguration.class,
			LockProblemDetailsAutoConfiguration.class, Starter.class })
	@Import(FailingShop.class)
	static class Reactive {

		/** Spring Boot 3 would choose Tomcat, on which WebFlux aborts no stream. */
		@Bean
		NettyReactiveWebServerFactory netty() {
			return new NettyReactiveWebServerFactory();
		}

	}

	@Import(ErrorsAndBusy.class)
	static class ServletWithHandler extends Servlet {

	}

	@Import(ErrorsAndBusy.class)
	static class ReactiveWithHandler extends Reactive {

	}

	@Import(Errors.class)
	static class ServletWithCatchAll extends Servlet {

	}

	@Import(Errors.class)
	static class ReactiveWithCatchAll extends Reactive {

	}

	/** Most applications have one like this. */
	@RestControllerAdvice
	@Order(0)
	static class Errors {

		@ExceptionHandler(Exception.class)
		ResponseEntity<String> any(Exception ex) {
			return ResponseEntity.internalServerError().body(ex.getMessage());
		}

	}

	/** Also has a handler for one of the library's exceptions. */
	static class ErrorsAndBusy extends Errors {

		@ExceptionHandler
		String busy(LockBusyException ex) {
			return "busy, handled";
		}

	}

	/** A company's starter, which is processed as late as possible. */
	@AutoConfiguration(after = { LockProblemDetailsAutoConfiguration.class })
	@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
	@Import({ StarterErrors.class, SelectiveErrors.class })
	static class Starter {

	}

	@RestControllerAdvice
	@ConditionalOnProperty(name = "errors", havingValue = "StarterErrors")
	static class StarterErrors {

		@ExceptionHandler
		@ResponseStatus(HttpStatus.LOCKED)
		String busy(LockBusyException ex, @RequestAttribute(name = "trace", required = false) String trace) {
			return ex.lockName().orElseThrow();
		}

		@ExceptionHandler(exception = LockShutdownException.class, produces = "text/plain")
		ResponseEntity<String> text() {
			return ResponseEntity.status(423).body("text/plain");
		}

		@ExceptionHandler(exception = LockShutdownException.class, produces = "text/csv")
		ResponseEntity<String> csv() {
			return ResponseEntity.status(423).body("text/csv");
		}

		@ExceptionHandler(IllegalStateException.class)
		ResponseEntity<String> own(HandlerMethod controller) {
			return ResponseEntity.status(402).body(controller.getMethod().getName());
		}

	}

	@RestControllerAdvice(basePackageClasses = FailingShop.class)
	@ConditionalOnProperty(name = "errors", havingValue = "SelectiveErrors")
	static class SelectiveErrors extends StarterErrors {

	}

}
