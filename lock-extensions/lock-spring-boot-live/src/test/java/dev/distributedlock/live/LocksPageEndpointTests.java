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
package dev.distributedlock.live;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.testsupport.Browser;
import dev.distributedlock.testsupport.FixedLocks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LocksPageEndpoint} and its auto-configuration.
 */
@Tag("merge")
class LocksPageEndpointTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LocksPageEndpointAutoConfiguration.class))
		.withBean(FixedLocks.class);

	@Test
	void pageExistsOnlyIfItIsExposed() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(LocksPageEndpoint.class));
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=locks,lockspage")
			.run((context) -> assertThat(context).hasSingleBean(LocksPageEndpoint.class));
	}

	@Test
	void policyAllowsConnectionsToTheListedInstancesOnly() {
		assertThat(page()).contains("connect-src 'self';");
		this.runner
			.withPropertyValues("management.endpoints.web.exposure.include=lockspage",
					"management.endpoint.lockspage.instances=https://shop-1/, http://10.0.0.2:8080")
			.run((context) -> assertThat(context.getBean(LocksPageEndpoint.class).page(SecurityContext.NONE))
				.contains("connect-src 'self' https://shop-1 http://10.0.0.2:8080;"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "shop-2:8080", "http://shop-2/actuator", "http://admin:secret@shop-2",
			"http://shop-2;script-src" })
	void instanceThatIsNotAnOriginFailsAtStartup(String instance) {
		this.runner
			.withPropertyValues("management.endpoints.web.exposure.include=lockspage",
					"management.endpoint.lockspage.instances=http://shop-1," + instance)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("instances[1] must be an origin")
				.hasMessageNotContaining("secret"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "script", "style" })
	void policyAllowsTheContentOfThePage(String element) throws Exception {
		String page = page();
		Matcher content = Pattern.compile("<" + element + ">(.*?)</" + element + ">", Pattern.DOTALL).matcher(page);
		assertThat(content.find()).isTrue();
		byte[] hash = MessageDigest.getInstance("SHA-256").digest(content.group(1).getBytes(StandardCharsets.UTF_8));
		assertThat(page).contains(element + "-src 'sha256-" + Base64.getEncoder().encodeToString(hash) + "'");
		assertThat(content.find()).as("a second " + element + ", which the policy forbids").isFalse();
	}

	@Test
	void pageNeitherLoadsAnythingElseNorInterpretsDataAsMarkup() {
		assertThat(page()).contains("default-src 'none'")
			.doesNotContain("{policy}", "innerHTML", "insertAdjacentHTML", "document.write", "style=\"", "https://",
					"src=\"");
	}

	/**
	 * Tests the ratios of the Web Content Accessibility Guidelines, level AA: 4.5 for
	 * text, 3 for graphics.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void colorsHaveSufficientContrast(boolean dark) {
		String style = page().split("prefers-color-scheme: dark|box-sizing")[dark ? 1 : 0];
		List<MatchResult> colors = Pattern.compile("--(\\w+): (#\\w+)").matcher(style).results().toList();
		assertThat(colors).hasSize(15);
		for (MatchResult background : colors) {
			if (Set.of("ground", "card").contains(background.group(1))) {
				assertThat(colors).filteredOn((color) -> !Set.of("ground", "card", "line").contains(color.group(1)))
					.allSatisfy((color) -> assertThat(contrast(color.group(2), background.group(2))).as(color.group())
						.isGreaterThan(Set.of("edge", "focus", "c").contains(color.group(1)) ? 3 : 4.5));
			}
		}
	}

	private static String page() {
		return new LocksPageEndpoint(new LocksPageProperties(List.of()), (user) -> null).page(SecurityContext.NONE);
	}

	private static double contrast(String one, String other) {
		double first = luminance(one) + 0.05;
		double second = luminance(other) + 0.05;
		return Math.max(first, second) / Math.min(first, second);
	}

	private static double luminance(String color) {
		String digits = color.substring(1);
		int rgb = Integer.parseInt((digits.length() == 3) ? digits.replaceAll(".", "$0$0") : digits, 16);
		return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8 & 255) + 0.0722 * linear(rgb & 255);
	}

	private static double linear(int part) {
		double value = part / 255.0;
		return (value <= 0.04045) ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void browserGetsThePageAsHtml(WebApplicationType type) throws Exception {
		try (ConfigurableApplicationContext context = start(type)) {
			HttpRequest request = HttpRequest.newBuilder(URI.create(address(context)))
				.header("Accept", "text/html,*/*;q=0.8")
				.build();
			HttpResponse<String> response = HttpClient.newHttpClient()
				.send(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
			assertThat(response.statusCode()).isEqualTo(200);
			assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/html")
				.containsIgnoringCase("charset=utf-8");
			assertThat(response.body()).isEqualTo(context.getBean(LocksPageEndpoint.class).page(SecurityContext.NONE));
		}
	}

	@Test
	@Tag("merge")
	void pageShowsLocksInABrowserAndTheirNamesAsText() throws Exception {
		String browser = Browser.program();
		try (ConfigurableApplicationContext context = start(WebApplicationType.SERVLET)) {
			context.getBean(FixedLocks.class).contend("<u>orders</u>", "alice");
			// Not deleted: other processes of the browser still write to it at the end.
			Path folder = Files.createTempDirectory("chromium-");
			Path dom = folder.resolve("dom.html");
			// Virtual time is paused while the page waits for a response.
			Process process = new ProcessBuilder(browser, "--headless=new", "--no-sandbox", "--disable-gpu",
					"--user-data-dir=" + folder.resolve("profile"), "--virtual-time-budget=10000", "--dump-dom",
					address(context))
				.redirectOutput(dom.toFile())
				.redirectError(ProcessBuilder.Redirect.DISCARD)
				.start();
			try {
				assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("browser has ended").isTrue();
			}
			finally {
				process.destroyForcibly().waitFor();
			}
			// This store cannot list its locks, so the numbers are lower bounds.
			assertThat(Files.readString(dom)).contains(">UP</span>", ">at least 1 held</span>",
					">at least 1 waiting</span>", "<b>&lt;u&gt;orders&lt;/u&gt;</b>");
		}
	}

	private static ConfigurableApplicationContext start(WebApplicationType type) {
		return new SpringApplicationBuilder(Application.class).web(type)
			.properties("server.port=0", "management.endpoints.web.exposure.include=locks,lockspage",
					"distributed-lock.enabled=false", "spring.main.banner-mode=off")
			.run();
	}

	private static String address(ConfigurableApplicationContext context) {
		return "http://localhost:" + context.getEnvironment().getProperty("local.server.port") + "/actuator/lockspage";
	}

	@Configuration(proxyBeanMethods = false)
	// Its health check would query a server.
	@EnableAutoConfiguration(
			excludeName = "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration")
	static class Application {

		@Bean
		FixedLocks locks() {
			return new FixedLocks();
		}

	}

}
