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

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.Provider;
import java.security.Security;
import java.security.spec.AlgorithmParameterSpec;
import java.util.List;
import java.util.Map;

import javax.crypto.MacSpi;

import dev.distributedlock.idempotency.IdempotencyAutoConfigurationTests.Application;
import dev.distributedlock.idempotency.IdempotencyAutoConfigurationTests.Counter;
import dev.distributedlock.internal.Sha256;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that the secrets of a rotation are bound as documented, and are never shown.
 */
@ExtendWith(OutputCaptureExtension.class)
class OtherSecretsTests {

	private static final String PROPERTY = "distributed-lock.idempotency.other-secrets";

	private static final String REQUEST = "id Qb49trIU4qniEd1V";

	@AfterEach
	void forgetSecret() {
		Sha256.useSecret(null);
	}

	@ParameterizedTest
	@ValueSource(strings = { PROPERTY, PROPERTY + "[0]", "distributed-lock.idempotency.otherSecrets[0]",
			"DISTRIBUTEDLOCK_IDEMPOTENCY_OTHERSECRETS", "DISTRIBUTEDLOCK_IDEMPOTENCY_OTHERSECRETS_0",
			"DISTRIBUTED_LOCK_IDEMPOTENCY_OTHER_SECRETS_0" })
	void noEndpointShowsThem(String name, CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(Map.of(name, "hush-1,hush-2"))) {
			IdempotencyProperties properties = context.getBean(IdempotencyProperties.class);
			assertThat(String.join(",", properties.otherSecrets())).isEqualTo("hush-1,hush-2");
			assertThat(properties).asString().doesNotContain("hush-");
			assertThat(json(context.getBean(EnvironmentEndpoint.class).environment(null))).contains(name, "always")
				.doesNotContain("hush-");
			assertThat(json(context.getBean(ConfigurationPropertiesReportEndpoint.class)
				.configurationPropertiesWithPrefix("distributed-lock"))).contains("distributed_lock_result")
				.doesNotContain("hush-");
		}
		assertThat(output).doesNotContain("hush-", "not used by this library", "placeholder");
	}

	@ParameterizedTest
	@ValueSource(strings = { PROPERTY + "[1]", PROPERTY + "[0].old", "DISTRIBUTEDLOCK_IDEMPOTENCY_OTHERSECRETS_1",
			"distributed-lock.idempotency.other-secret" })
	void wrongNameFailsAtStartupWithoutTheValue(String name, CapturedOutput output) {
		assertThatException().isThrownBy(() -> start(Map.of(name, "hush-1")).close());
		assertThat(output).contains("APPLICATION FAILED TO START", PROPERTY).doesNotContain("hush-");
	}

	@ParameterizedTest
	@ValueSource(strings = { PROPERTY + "[0]", "distributed-lock.secret" })
	void secretThatTheProviderRejectsFailsAtStartupWithoutTheValue(String name, CapturedOutput output) {
		Provider original = Security.getProvider("SunJCE");
		int position = List.of(Security.getProviders()).indexOf(original) + 1;
		Provider strict = new StrictProvider();
		Security.removeProvider(original.getName());
		Security.addProvider(strict);
		try {
			assertThatException()
				.isThrownBy(() -> start(Map.of(name, "hush-1", "spring.main.lazy-initialization", "true")).close());
		}
		finally {
			Security.removeProvider(strict.getName());
			Security.insertProviderAt(original, position);
		}
		assertThat(output).contains("APPLICATION FAILED TO START", name.replace("[0]", ""), "32 random characters")
			.doesNotContain("hush-");
	}

	@ParameterizedTest
	@ValueSource(strings = { PROPERTY, PROPERTY + "[0]" })
	void onlyAPlaceholderWithoutADefaultCausesAWarning(String name, CapturedOutput output) {
		start(Map.of(name, "${UNDEFINED_SECRET:}")).close();
		start(Map.of(name, " ")).close();
		assertThat(output).doesNotContain(PROPERTY);
		start(Map.of(name, "${UNDEFINED_SECRET}")).close();
		assertThat(output).containsOnlyOnce("'" + PROPERTY + "' contains a placeholder without a value");
	}

	@Test
	void onlyAListEntryKeepsCommasAndSpaces() {
		assertThat(bound(PROPERTY + "[0]", " a, b ")).containsExactly(" a, b ");
		assertThat(bound(PROPERTY, " a, b ")).containsExactly("a", "b");
	}

	@Test
	void eachOfSeveralSecretsIsAccepted() {
		StoredRequests requests = new StoredRequests("three", List.of("one", "", "two", "three"));
		for (String secret : List.of("one", "two", "three")) {
			String stored = new StoredRequests(secret, List.of()).toStored(REQUEST);
			assertThat(requests.difference(stored, REQUEST)).isEmpty();
			assertThat(requests.difference(stored, "id AAAAAAAAAAAAAAAA")).hasValue("another value for 'id'");
		}
		assertThat(requests.difference(new StoredRequests("four", List.of()).toStored(REQUEST), REQUEST))
			.hasValueSatisfying((difference) -> assertThat(difference).contains(PROPERTY));
	}

	private static List<String> bound(String name, String value) {
		try (ConfigurableApplicationContext context = start(Map.of(name, value))) {
			return context.getBean(IdempotencyProperties.class).otherSecrets();
		}
	}

	/** Names in upper case are environment variables. */
	private static ConfigurableApplicationContext start(Map<String, Object> properties) {
		StandardEnvironment environment = new StandardEnvironment();
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class, Counter.class)
			.web(WebApplicationType.NONE)
			.registerShutdownHook(false)
			.environment(environment)
			.properties("distributed-lock.store=none", "management.endpoints.web.exposure.include=*",
					"management.endpoint.env.show-values=always", "management.endpoint.configprops.show-values=always");
		if (properties.keySet().stream().allMatch((name) -> name.startsWith("DISTRIBUTED"))) {
			environment.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", properties));
		}
		else {
			application.properties(properties);
		}
		return application.run();
	}

	private static String json(Object report) {
		return JsonMapper.shared().writeValueAsString(report);
	}

	/** Rejects keys, as a FIPS provider does if they are short. */
	private static final class StrictProvider extends Provider {

		private static final long serialVersionUID = 1L;

		StrictProvider() {
			super("Strict", "1", "Rejects keys");
			put("Mac.HmacSHA256", StrictMac.class.getName());
		}

	}

	public static final class StrictMac extends MacSpi {

		@Override
		protected void engineInit(Key key, @Nullable AlgorithmParameterSpec parameters) throws InvalidKeyException {
			throw new InvalidKeyException("Too short");
		}

		@Override
		protected int engineGetMacLength() {
			return 0;
		}

		@Override
		protected void engineUpdate(byte input) {
		}

		@Override
		protected void engineUpdate(byte[] input, int offset, int length) {
		}

		@Override
		protected byte[] engineDoFinal() {
			return new byte[0];
		}

		@Override
		protected void engineReset() {
		}

	}

}
