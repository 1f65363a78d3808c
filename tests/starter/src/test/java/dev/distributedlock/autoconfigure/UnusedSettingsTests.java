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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.settings.UnknownPropertiesReport;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a setting takes effect or is reported, for the properties of all modules.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnusedSettingsTests {

	private static final String REPORT = "not used by this library";

	private static final Pattern PROPERTY = Pattern
		.compile("\"name\": \"(distributed-lock\\.[^\"]+)\",\\s+\"type\": \"([^\"]+)\"");

	private final CapturedOutput output;

	UnusedSettingsTests(CapturedOutput output) {
		this.output = output;
	}

	@Test
	void variableIsReportedExactlyIfSpringBootDoesNotBindIt() throws IOException {
		for (String property : singleValues()) {
			for (String variable : spellings(property)) {
				ConfigurableEnvironment environment = environment("", variable);
				boolean bound = Binder.get(environment).bind(property, String.class).isBound();
				assertThat(report(environment).contains(variable)).as(variable).isNotEqualTo(bound);
			}
		}
	}

	@Test
	void listOrMapInPlaceOfOneValueIsReported() throws IOException {
		for (String property : singleValues()) {
			if (!property.equals("distributed-lock.secret")) {
				for (String value : List.of("[hush]", "{hush}", "{a: hush}")) {
					assertThat(report(environment(property + ": " + value))).contains(REPORT, property)
						.doesNotContain("hush");
				}
				String variable = spellings(property).get(0) + "_0";
				assertThat(report(environment("", variable))).contains(REPORT, variable);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "'distributed-lock.secret: [hush, hush]',OTHER", "'distributed-lock.secret: {hush}',OTHER",
			"'',DISTRIBUTEDLOCK_SECRET_0", "'distributed-lock.secret: hush',DISTRIBUTED_LOCK_SECRET_0_",
			"'',DISTRIBUTEDLOCK_SECRET_KEY", "'',DISTRIBUTEDLOCK_SECRETS", "'DISTRIBUTEDLOCK_SECRET: hush',OTHER" })
	void secretThatHasNoEffectFailsAtStartup(String yaml, String variable) {
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> report(environment(yaml, variable)))
			.withMessageContaining("distributed-lock.secret")
			.withMessageNotContaining("hush")
			.satisfies((ex) -> assertThat(ex.action()).contains("other-secrets"));
	}

	@ParameterizedTest
	@CsvSource({ "'',DISTRIBUTEDLOCK_KEY_PREFIX,did you mean DISTRIBUTEDLOCK_KEYPREFIX?",
			"'distributed-lock.key-prefix: a',DISTRIBUTED_LOCK_KEYPREFIX,DISTRIBUTED_LOCK_KEYPREFIX",
			"'',DISTRIBUTEDLOCK_ETCD_END_POINTS_0,DISTRIBUTEDLOCK_ETCD_END_POINTS_0",
			"'',DISTRIBUTED_LOCK_KAFKA_PROPERTIES_ACKS,DISTRIBUTED_LOCK_KAFKA_PROPERTIES_ACKS",
			"'distributed-lock.locks.a.wait-time: 1s',DISTRIBUTED_LOCK_LOCKS_A_WAITTIME,LOCKS_A_WAITTIME",
			"'distributed-lock.secret: hush',DISTRIBUTEDLOCK_SECRET_FILE,DISTRIBUTEDLOCK_SECRET_FILE",
			"'distributed-lock.secret: hush',DISTRIBUTEDLOCK_SECRET_BASE64,DISTRIBUTEDLOCK_SECRET_BASE64",
			"'',DISTRIBUTEDLOCK_PREFIX,DISTRIBUTEDLOCK_PREFIX",
			"'DISTRIBUTEDLOCK_KEYPREFIX: hush',OTHER,works only as an environment variable",
			"'distributed-lock.etcd.endpoints: {hush: a}',OTHER,a map instead of a list" })
	void otherSettingsWithoutEffectAreReported(String yaml, String variable, String message) throws IOException {
		assertThat(report(environment(yaml, variable))).contains(REPORT, message).doesNotContain("hush");
	}

	@ParameterizedTest
	@ValueSource(strings = { "DISTRIBUTEDLOCK_ETCD_ENDPOINTS", "DISTRIBUTEDLOCK_ETCD_ENDPOINTS_0",
			"DISTRIBUTEDLOCK_ETCD_ENDPOINTS_1", "DISTRIBUTEDLOCK_ETCD_ENDPOINTS_0_",
			"DISTRIBUTED_LOCK_ETCD_ENDPOINTS_0", "DISTRIBUTEDLOCK_KAFKA_PROPERTIES_SECURITY_PROTOCOL",
			"distributed-lock.key-prefix", "DISTRIBUTED_LOCK_SERVICE_HOST", "DISTRIBUTED_LOCK_SERVICE_PORT_HTTP",
			"DISTRIBUTED_LOCK_PORT", "DISTRIBUTED_LOCK_PORT_80_TCP_ADDR", "DISTRIBUTED_LOCK_STORE_SERVICE_HOST",
			"DISTRIBUTED_LOCK_SECRET_PORT_80_TCP_PORT", "DISTRIBUTEDLOCK_SECRET_OF_2026",
			"DISTRIBUTEDLOCK_KEY_PREFIX" })
	void variableThatIsBoundOrReferencedOrFromKubernetesIsNotReported(String variable) throws IOException {
		assertThat(report(environment("""
				shop.secret: ${DISTRIBUTEDLOCK_SECRET_OF_2026:}
				distributed-lock:
				  secret: ${shop.secret}
				  key-prefix: ${DISTRIBUTEDLOCK_KEY_PREFIX:lock}
				  etcd.endpoints: [a, b]
				  kafka.properties: { security.protocol: SSL }""", variable))).isEmpty();
	}

	private static List<String> singleValues() throws IOException {
		List<String> names = new ArrayList<>();
		for (Resource metadata : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
			String text = metadata.getContentAsString(StandardCharsets.UTF_8);
			PROPERTY.matcher(text.substring(Math.max(0, text.indexOf("\"properties\""))))
				.results()
				.filter((property) -> !property.group(2).startsWith("java.util."))
				.forEach((property) -> names.add(property.group(1)));
		}
		assertThat(names).hasSizeGreaterThan(80);
		return names;
	}

	/** Each hyphen may be removed, or replaced with an underscore. */
	private static List<String> spellings(String property) {
		String name = property.replace('.', '_').toUpperCase(Locale.ROOT);
		return name.contains("-")
				? Stream.of("", "_").flatMap((hyphen) -> spellings(name.replaceFirst("-", hyphen)).stream()).toList()
				: List.of(name);
	}

	private static ConfigurableEnvironment environment(String yaml, String... variables) throws IOException {
		ConfigurableEnvironment environment = new MockEnvironment();
		Map<String, Object> values = Stream.of(variables).collect(Collectors.toMap((name) -> name, (name) -> "true"));
		environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("systemEnvironment", values));
		new YamlPropertySourceLoader().load("yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
			.forEach(environment.getPropertySources()::addLast);
		ConfigurationPropertySources.attach(environment);
		return environment;
	}

	private String report(ConfigurableEnvironment environment) {
		int before = this.output.length();
		new UnknownPropertiesReport(environment).postProcessBeanFactory(new DefaultListableBeanFactory());
		return this.output.toString().substring(before);
	}

}
