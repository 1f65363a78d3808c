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

import java.util.List;
import java.util.Properties;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.actuate.endpoint.LocksEndpointWebExtension;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointAutoConfiguration;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.DisabledLocksAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.Sha256;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.autoconfigure.context.properties.ConfigurationPropertiesReportEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.env.EnvironmentEndpointAutoConfiguration;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the fingerprint secret.
 */
class FingerprintSecretTests {

	private static final String PROPERTY = "distributed-lock.secret";

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, EnvironmentEndpointAutoConfiguration.class,
				ConfigurationPropertiesReportEndpointAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=in-memory", "management.endpoints.web.exposure.include=*",
				"management.endpoint.env.show-values=always", "management.endpoint.configprops.show-values=always");

	@AfterEach
	void forgetSecret() {
		Sha256.useSecret(null);
	}

	@Test
	void fingerprintsDependOnItAndNoEndpointShowsIt() {
		this.application
			.withPropertyValues(PROPERTY + "=planned by test", "DISTRIBUTEDLOCK_SECRET=planned by test",
					"distributed-lock.instance-name=shop-1")
			.run((context) -> {
				assertThat(LockKeyDisplay.FINGERPRINT.text(LockKey.of("orders", 42))).isEqualTo("sha256/4dc66472");
				EnvironmentEndpoint environment = context.getBean(EnvironmentEndpoint.class);
				assertThat(valueOf(environment, "distributed-lock.instance-name")).isEqualTo("shop-1");
				assertThat(valueOf(environment, PROPERTY)).isEqualTo("******");
				assertThat(valueOf(environment, "DISTRIBUTEDLOCK_SECRET")).isEqualTo("******");
				assertThat(context.getBean(ConfigurationPropertiesReportEndpoint.class)
					.configurationProperties()
					.getContexts()
					.values()).flatExtracting((beans) -> beans.getBeans().values())
					.extracting((bean) -> bean.getProperties().toString())
					.anyMatch((properties) -> properties.contains("shop-1"))
					.noneMatch((properties) -> properties.contains("planned by test"));
			});
	}

	private static Object valueOf(EnvironmentEndpoint environment, String property) {
		return environment.environmentEntry(property).getProperty().getValue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "store=in-memory", "store=none", "enabled=false" })
	void appliesBeforeTheFirstBeanIsCreated(String property) {
		assertThatFirstBeanSeesTheSecret(
				this.application.withConfiguration(AutoConfigurations.of(DisabledLocksAutoConfiguration.class))
					.withPropertyValues("distributed-lock." + property));
	}

	@Test
	void appliesToAStoreOrRegistryOfTheApplication() {
		assertThatFirstBeanSeesTheSecret(this.application.withBean(InMemoryLockStore.class, InMemoryLockStore::new));
		assertThatFirstBeanSeesTheSecret(this.application.withBean(LockRegistry.class,
				() -> DefaultLockRegistry.builder(new InMemoryLockStore()).build()));
	}

	@Test
	void appliesWithLazyInitialization() {
		assertThatFirstBeanSeesTheSecret(this.application.withPropertyValues("distributed-lock.store=none")
			.withInitializer((context) -> context
				.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())));
	}

	private void assertThatFirstBeanSeesTheSecret(ApplicationContextRunner application) {
		forgetSecret();
		application.withPropertyValues(PROPERTY + "=planned by test")
			.withBean("first", String.class, FingerprintSecretTests::fingerprint)
			.run((context) -> assertThat(context.getBean("first")).isEqualTo("sha256/4dc66472"));
	}

	@Test
	void mayComeFromAPlaceholderConfigurer() {
		Properties vault = new Properties();
		vault.setProperty("vault.secret", "planned by test");
		PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
		configurer.setProperties(vault);
		this.application.withPropertyValues(PROPERTY + "=${vault.secret}")
			.withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer)
			.run((context) -> assertThat(fingerprint()).isEqualTo("sha256/4dc66472"));
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "${UNDEFINED_SECRET}", "shop-${UNDEFINED_SECRET}", "${first}${second}", "$(UNDEFINED_SECRET)" })
	void placeholderWithoutAValueFailsAtStartupEvenIfBeansAreLazy(String secret) {
		this.application.withPropertyValues(PROPERTY + "=" + secret, "distributed-lock.store=none")
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll(PROPERTY, "placeholder without a value")
				.hasMessageNotContaining(secret));
	}

	@ParameterizedTest
	@ValueSource(strings = { "${UNDEFINED_SECRET:a default}", "k9$Lq{7}x", "k9${q}7xLm2", "k9${7xLm2" })
	void valueThatResemblesAPlaceholderIsAccepted(String secret) {
		this.application.withPropertyValues(PROPERTY + "=" + secret)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	private static String fingerprint() {
		return LockKeyDisplay.FINGERPRINT.text(LockKey.of("orders", 42));
	}

	@Test
	void blankSecretIsRejected() {
		this.application.withPropertyValues(PROPERTY + "=")
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(PROPERTY));
	}

	@Test
	void anonymousCallerCannotAskForTheFingerprintOfAGuessedKey() {
		this.application.withConfiguration(AutoConfigurations.of(LocksEndpointAutoConfiguration.class))
			.withBean(LockDefinitions.class,
					() -> () -> List.of(new LockDefinition("orders", "Orders.pay", "#id", LockOptions.NONE,
							new LockDefinition.Behavior(1, false, "THROW"))))
			.withPropertyValues(PROPERTY + "=planned by test")
			.run((context) -> {
				LocksEndpointWebExtension endpoint = context.getBean(LocksEndpointWebExtension.class);
				SecurityContext anonymous = SecurityContext.NONE;
				assertThat(endpoint.holder(anonymous, "orders", "42", null).getStatus()).isEqualTo(403);
				assertThat(endpoint.locks(anonymous, true, "42", null, null, null).getStatus()).isEqualTo(400);
				assertThat(endpoint.locks(anonymous, true, "orders", null, null, null).getStatus()).isEqualTo(200);
				assertThat(context.getBean(DistributedLockProperties.class)).asString()
					.contains("in-memory")
					.doesNotContain("planned by test");
			});
	}

}
