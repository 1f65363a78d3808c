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
package dev.distributedlock.autoconfigure;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.Browser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests revocation behind Spring Security, with the settings of the monitoring guide.
 */
@Tag("merge")
class RevocationSecurityIntegrationTests {

	private final HttpClient client = HttpClient.newHttpClient();

	@Test
	void filterChainIsThatOfTheGuide() throws IOException {
		assertThat(Files.readString(Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java")))
			.containsIgnoringWhitespaces(fromGuide("java"));
	}

	@Test
	void filterChainAdmitsOnlyOperators() throws Exception {
		try (ConfigurableApplicationContext context = start(WebApplicationType.SERVLET)) {
			assertThat(send(context, "customer", "GET", "health").statusCode()).isEqualTo(200);
			assertThat(send(context, "customer", "GET", "locks").statusCode()).isEqualTo(403);
			assertThat(revoke(context, "customer").statusCode()).isEqualTo(403);
			assertThat(revoke(context, "ops").statusCode()).isEqualTo(200);
		}
	}

	@Test
	void endpointRequiresTheRoleIfTheFilterChainDoesNot() throws Exception {
		try (ConfigurableApplicationContext context = start(WebApplicationType.REACTIVE)) {
			assertThat(revoke(context, "customer").statusCode()).isEqualTo(403);
			assertThat(revoke(context, "ops").statusCode()).isEqualTo(200);
			assertThat(send(context, "customer", "GET", "lockspage").body()).contains("user with a role in");
			assertThat(send(context, "ops", "GET", "lockspage").body()).doesNotContain("user with a role in");
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void nobodyRevokesWithoutAConfiguredRole(WebApplicationType type) throws Exception {
		try (ConfigurableApplicationContext context = start(type, "--management.endpoint.locks.roles=")) {
			HttpResponse<String> response = revoke(context, "ops");
			assertThat(response.statusCode()).isEqualTo(403);
			assertThat(response.body()).contains("Set management.endpoint.locks.roles");
			assertThat(send(context, "ops", "GET", "lockspage").body()).contains("Set management.endpoint.locks.roles");
		}
	}

	@Test
	void operatorRevokesALockWithTheFormOfTheLivePage() throws Exception {
		try (Browser browser = Browser.open();
				ConfigurableApplicationContext context = start(WebApplicationType.SERVLET)) {
			LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42));
			String page = "127.0.0.1:" + context.getEnvironment().getProperty("local.server.port")
					+ "/actuator/lockspage";
			// The browser keeps the credentials, as it does after its sign-in dialog.
			browser.visit("http://ops:test@" + page);
			browser.visit("http://" + page);
			browser.await("byId('lanes').innerText", "orders");
			browser
				.evaluate("document.querySelector('.name').click(); document.querySelector('.panel summary').click()");
			submit(browser, lease.token() + 1, "No current holder has this fencing token");
			browser.evaluate("window.withToken = csrf; csrf = () => ({})");
			submit(browser, lease.token(), "the CSRF token is missing");
			assertThat(context.getBean(LockMonitor.class).findHolder(lease.key())).isPresent();
			browser.evaluate("csrf = withToken");
			submit(browser, lease.token(), "The lock was revoked");
			browser.await("byId('held').innerText", "\"0 held");
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		}
	}

	private static void submit(Browser browser, long token, String answer) {
		browser.evaluate("document.querySelector('.panel input').focus(); document.activeElement.select()");
		browser.send("Input.insertText", "{\"text\":\"" + token + "\"}");
		browser.press("Enter", 13, "\\r");
		browser.await("document.querySelector('.panel [role=status]').innerText", answer);
	}

	private HttpResponse<String> revoke(ConfigurableApplicationContext context, String user) throws Exception {
		LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42));
		HttpResponse<String> response = send(context, user, "DELETE", "locks/orders?key=42&token=" + lease.token());
		assertThat(catchThrowable(lease::close) != null).as("lost").isEqualTo(response.statusCode() == 200);
		return response;
	}

	private HttpResponse<String> send(ConfigurableApplicationContext context, String user, String method, String path)
			throws Exception {
		String port = context.getEnvironment().getProperty("local.server.port");
		return this.client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path))
			.method(method, HttpRequest.BodyPublishers.noBody())
			.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "test", null))
			.header("Cookie", "XSRF-TOKEN=x")
			.header("X-XSRF-TOKEN", "x")
			.build(), HttpResponse.BodyHandlers.ofString());
	}

	private static ConfigurableApplicationContext start(WebApplicationType type, String... arguments)
			throws IOException {
		return new SpringApplicationBuilder(Application.class,
				(type == WebApplicationType.SERVLET) ? GuideSecurity.class : ReactiveSecurity.class)
			.web(type)
			.properties(fromGuide("properties").lines().toArray(String[]::new))
			.properties("server.port=0", "distributed-lock.store=in-memory", "management.health.defaults.enabled=false",
					"management.endpoints.web.exposure.include=health,locks,lockspage")
			.run(arguments);
	}

	private static String fromGuide(String language) throws IOException {
		String guide = Files.readString(Path.of("../../docs/production/monitoring.md"));
		int start = guide.indexOf('\n', guide.indexOf("```" + language, guide.indexOf("## Allow operators")));
		return guide.substring(start, guide.indexOf("```", start)).strip();
	}

	private static List<UserDetails> users() {
		return List.of(User.withUsername("ops").password("{noop}test").roles("OPERATOR").build(),
				User.withUsername("customer").password("{noop}test").roles("CUSTOMER").build());
	}

	@Configuration(proxyBeanMethods = false)
	// These need a server.
	@EnableAutoConfiguration(
			excludeName = { "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration",
					"org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
					"org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration" })
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableWebSecurity
	static class GuideSecurity {

		@Bean
		SecurityFilterChain actuatorSecurity(HttpSecurity http) throws Exception {
			return http.securityMatcher("/actuator/**")
				.authorizeHttpRequests((requests) -> requests.requestMatchers("/actuator/health/**")
					.permitAll()
					.anyRequest()
					.hasRole("OPERATOR"))
				.httpBasic(Customizer.withDefaults())
				.csrf((csrf) -> csrf.spa())
				.build();
		}

		@Bean
		InMemoryUserDetailsManager userDetails() {
			return new InMemoryUserDetailsManager(users());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableWebFluxSecurity
	static class ReactiveSecurity {

		@Bean
		SecurityWebFilterChain anyUser(ServerHttpSecurity http) {
			return http.authorizeExchange((exchanges) -> exchanges.anyExchange().authenticated())
				.httpBasic(Customizer.withDefaults())
				.csrf(ServerHttpSecurity.CsrfSpec::disable)
				.build();
		}

		@Bean
		MapReactiveUserDetailsService userDetails() {
			return new MapReactiveUserDetailsService(users());
		}

	}

}
