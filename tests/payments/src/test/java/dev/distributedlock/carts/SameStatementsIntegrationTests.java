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
package dev.distributedlock.carts;

import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;

import dev.distributedlock.carts.Shop.Report;
import dev.distributedlock.testsupport.DatabaseServer;
import org.assertj.core.api.SoftAssertions;
import org.hibernate.bytecode.enhance.spi.DefaultEnhancementContext;
import org.hibernate.bytecode.enhance.spi.Enhancer;
import org.hibernate.bytecode.internal.BytecodeProviderInitiator;
import org.hibernate.engine.spi.ManagedEntity;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a request runs the same statements with and without {@code @Idempotent},
 * apart from those on the table of results. An association that is loaded too early hides
 * later changes by others, and its cascade cancels a later removal.
 */
@ExtendWith(OutputCaptureExtension.class)
class SameStatementsIntegrationTests {

	/**
	 * The first two fail before the method runs, because they are not values. The others
	 * compute their elements, which must be compared.
	 */
	private static final Set<Part> NO_ARGUMENTS = EnumSet.of(Part.PROJECTION, Part.LAMBDA, Part.VIEW_OF_A_LIBRARY,
			Part.KEYS_OF_A_VIEW, Part.VIEW_THAT_READS_ENTITIES);

	@ParameterizedTest(name = "open in view: {0}, enhanced: {1}")
	@CsvSource({ "true,false", "false,false", "true,true", "false,true" })
	void requestRunsTheSameStatementsAndTheMethodRunsOnce(boolean openInView, boolean enhanced, CapturedOutput output)
			throws ClassNotFoundException {
		ClassLoader loader = enhanced ? new EnhancingClassLoader() : getClass().getClassLoader();
		assertThat(ManagedEntity.class.isAssignableFrom(loader.loadClass(Shop.Cart.class.getName())))
			.isEqualTo(enhanced);
		int earlier = output.length();
		SoftAssertions softly = new SoftAssertions();
		try (ConfigurableApplicationContext shop = start(loader, openInView)) {
			RestClient client = RestClient
				.create("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port"));
			for (Part part : Part.values()) {
				for (boolean inTransaction : new boolean[] { false, true }) {
					String query = "?part=" + part + "&inTransaction=" + inTransaction;
					compare(softly, client, "/result" + query, part.isPlainData() ? "ok" : "refused");
					if (!NO_ARGUMENTS.contains(part)) {
						compare(softly, client, "/argument" + query, "ok");
					}
				}
			}
		}
		softly.assertAll();
		assertThat(output.toString().substring(earlier)).containsOnlyOnce("Return a DTO");
	}

	private static void compare(SoftAssertions softly, RestClient client, String uri, String outcomeOfRetry) {
		String key = UUID.randomUUID().toString();
		Report plain = get(client, uri + "&key=plain" + key);
		assertThat(plain.items()).containsExactly(2L);
		softly.assertThat(get(client, uri + "&key=" + key)).as(uri).isEqualTo(plain);
		softly.assertThat(get(client, uri + "&key=" + key))
			.as("retry of " + uri)
			.extracting(Report::outcome, Report::runs)
			.containsExactly(outcomeOfRetry, 1);
	}

	private static Report get(RestClient client, String uri) {
		return client.get()
			.uri(uri)
			.exchange((request, response) -> response.getStatusCode().is2xxSuccessful() ? response.bodyTo(Report.class)
					: new Report(response.getStatusCode().toString(), 0, null, null, null));
	}

	private static ConfigurableApplicationContext start(ClassLoader loader, boolean openInView)
			throws ClassNotFoundException {
		DatabaseServer.POSTGRESQL.assumePresent();
		return new SpringApplicationBuilder(loader.loadClass(Shop.class.getName()))
			.resourceLoader(new DefaultResourceLoader(loader))
			.properties("server.address=127.0.0.1", "server.port=0", "distributed-lock.store=none",
					"distributed-lock.jdbc.initialize-schema=always", "spring.jpa.hibernate.ddl-auto=create-drop",
					"spring.jpa.properties.hibernate.generate_statistics=true", "spring.jpa.open-in-view=" + openInView,
					"logging.level.org.hibernate.engine.internal=warn",
					"spring.datasource.url=" + DatabaseServer.POSTGRESQL.url(),
					"spring.datasource.username=" + DatabaseServer.POSTGRESQL.user())
			.run();
	}

	/** Loads the application as Hibernate's build plugins would have compiled it. */
	private static final class EnhancingClassLoader extends OverridingClassLoader {

		private final Enhancer enhancer = BytecodeProviderInitiator.buildDefaultBytecodeProvider()
			.getEnhancer(new DefaultEnhancementContext());

		EnhancingClassLoader() {
			super(Shop.class.getClassLoader());
		}

		@Override
		protected boolean isEligibleForOverriding(String name) {
			return name.startsWith(Shop.class.getPackageName());
		}

		@Override
		protected byte[] transformIfNecessary(String name, byte[] bytes) {
			byte[] enhanced = this.enhancer.enhance(name, bytes);
			return (enhanced != null) ? enhanced : bytes;
		}

	}

}
