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
package dev.distributedlock.boot3;

import java.util.Map;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the secrets of a rotation are never shown. */
class OtherSecretsTests {

	private static final String VARIABLE = "DISTRIBUTEDLOCK_IDEMPOTENCY_OTHERSECRETS";

	@ParameterizedTest
	@ValueSource(strings = { VARIABLE, VARIABLE + "_0" })
	void noEndpointShowsThem(String variable) throws Exception {
		try (ConfigurableApplicationContext context = start(variable)) {
			ObjectMapper json = new ObjectMapper();
			assertThat(json.writeValueAsString(context.getBean(EnvironmentEndpoint.class).environment(null)))
				.contains(variable, "always")
				.doesNotContain("hush-");
			assertThat(json.writeValueAsString(context.getBean(ConfigurationPropertiesReportEndpoint.class)
				.configurationPropertiesWithPrefix("distributed-lock")))
				.contains("distributed_lock_result", "otherSecrets")
				.doesNotContain("hush-");
		}
	}

	private static ConfigurableApplicationContext start(String variable) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of(variable, "hush-1,hush-2")));
		return new SpringApplicationBuilder(Jackson2Tests.Application.class).web(WebApplicationType.NONE)
			.environment(environment)
			.properties("distributed-lock.store=none", "management.endpoints.web.exposure.include=*",
					"management.endpoint.env.show-values=always", "management.endpoint.configprops.show-values=always")
			.run();
	}

}
