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
package dev.distributedlock.upgrade;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.internal.Sha256;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AliasFor;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Follows the upgrade steps in {@code CHANGELOG.md} for the mistakes that fail at
 * startup.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartupStepsTests {

	private static final String WITHOUT_DATABASE = "redis|jdbc|jpa|hibernate|idempotency|jackson";

	private static final String WITHOUT_JPA = "redis|jpa|hibernate";

	@AfterEach
	void forgetSecret() {
		Sha256.useSecret(null);
	}

	@Test
	void composedLockGetsANameOrAnAlias() {
		assertFailsAtStartup(Applications.without(WITHOUT_DATABASE, UnnamedImports.class),
				"'audit' has no effect on its lock");
		try (ConfigurableApplicationContext context = Applications.without(WITHOUT_DATABASE, Imports.class).run()) {
			assertThat(context.getBean(Imports.class).named("a.csv")).isEqualTo(LockKey.of("imports"));
			assertThat(context.getBean(Imports.class).aliased("a.csv").value()).contains("a.csv");
		}
	}

	@Test
	void variableThatResemblesTheSecretIsRenamed() {
		assertFailsAtStartup(withVariable("DISTRIBUTED_LOCK_SECRET_NAME"), "DISTRIBUTED_LOCK_SECRET_NAME");
		withVariable("SHOP_LOCK_SECRET_NAME").run().close();
	}

	@Test
	void variableThatIsMeantAsTheSecretGetsItsName() {
		withVariable("DISTRIBUTEDLOCK_SECRET").run().close();
		assertThat(Sha256.fingerprint("42")).isEqualTo(Sha256.hmac("shop-locks", "42"));
	}

	@Test
	void parameterIsWrittenAsATemplate() {
		assertFailsAtStartup(Applications.without(WITHOUT_DATABASE, QuotedParameter.class), "order-#{#id}");
		try (ConfigurableApplicationContext context = Applications.without(WITHOUT_DATABASE, Keys.class).run()) {
			assertThat(context.getBean(Keys.class).template(7)).isEqualTo(LockKey.of("orders", "order-7"));
		}
	}

	@Test
	void differentLocksGetUnrelatedNames() {
		try (ConfigurableApplicationContext context = Applications.without(WITHOUT_DATABASE, Keys.class).run()) {
			Keys keys = context.getBean(Keys.class);
			assertThat(keys.user(7)).isNotEqualTo(keys.newsletter(7));
		}
	}

	@Test
	void lockIsTransactionScopedOnAllOfItsMethodsOrHasAnotherName() {
		assertFailsAtStartup(Applications.without(WITHOUT_JPA, MixedSavings.class), "inTransaction");
		try (ConfigurableApplicationContext context = Applications.without(WITHOUT_JPA, Savings.class).run()) {
			Savings savings = context.getBean(Savings.class);
			assertThat(List.of(savings.withdraw(1), savings.deposit(1), savings.report(1))).containsOnly(1L);
		}
	}

	@Test
	void unresolvedSecretIsListedInTheOtherSecrets(@TempDir Path directory, CapturedOutput output) throws IOException {
		String database = "spring.datasource.url=jdbc:h2:mem:upgraded-secret;DB_CLOSE_DELAY=-1";
		Supplier<SpringApplicationBuilder> application = () -> Applications.without(WITHOUT_JPA, Charges.class)
			.properties(database, "distributed-lock.secret=${SHOP_SECRET}");
		assertFailsAtStartup(application.get(), "placeholder without a value");
		// Earlier versions did not have this check.
		try (ConfigurableApplicationContext former = application.get()
			.initializers((context) -> context.addBeanFactoryPostProcessor((beans) -> ((BeanDefinitionRegistry) beans)
				.removeBeanDefinition("dev.distributedlock.fingerprintSecret")))
			.run()) {
			former.getBean(Charges.class).charge("key", () -> 1);
		}
		try (ConfigurableApplicationContext changed = application.get()
			.properties("SHOP_SECRET=the intended secret",
					"distributed-lock.idempotency.other-secrets[0]=\\${SHOP_SECRET}")
			.run()) {
			assertThat(changed.getBean(Charges.class).charge("key", () -> 2)).isOne();
		}
		Path file = Files.writeString(directory.resolve("secrets.properties"), """
				SHOP_SECRET=the intended secret
				distributed-lock.idempotency.other-secrets=\\\\${SHOP_SECRET}
				""");
		int before = output.length();
		try (ConfigurableApplicationContext changed = application.get().run("--spring.config.import=" + file.toUri())) {
			assertThat(changed.getBean(Charges.class).charge("key", () -> 3)).isOne();
		}
		assertThat(output.toString().substring(before)).contains("other-secrets' contains a placeholder");
	}

	private static SpringApplicationBuilder withVariable(String name) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of(name, "shop-locks")));
		return Applications.without(WITHOUT_DATABASE).environment(environment);
	}

	private static void assertFailsAtStartup(SpringApplicationBuilder application, String message) {
		assertThatException().isThrownBy(() -> application.run().close()).withStackTraceContaining(message);
	}

	static class Keys {

		@DistributedLock(name = "orders", key = "order-#{#id}")
		LockKey template(long id) {
			return LockContext.current().key();
		}

		@DistributedLock(name = "user", key = "#id")
		LockKey user(long id) {
			return LockContext.current().key();
		}

		@DistributedLock(key = "'newsletter:' + #id")
		LockKey newsletter(long id) {
			return LockContext.current().key();
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Unnamed {

		String audit();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "imports")
	@interface Named {

		String audit();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Aliased {

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String audit();

	}

	static class UnnamedImports {

		@Unnamed(audit = "Import of #{#file}")
		void run(String file) {
		}

	}

	static class Imports {

		@Named(audit = "Import of #{#file}")
		LockKey named(String file) {
			return LockContext.current().key();
		}

		@Aliased(audit = "Import of #{#file}")
		LockKey aliased(String file) {
			return LockContext.current().key();
		}

	}

	static class QuotedParameter {

		@DistributedLock(name = "orders", key = "'order-#id'")
		void pay(long id) {
		}

	}

	@Transactional
	static class MixedSavings {

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		void withdraw(long id) {
		}

		@DistributedLock(name = "savings", key = "#id")
		void deposit(long id) {
		}

	}

	@Transactional
	static class Savings {

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		long withdraw(long id) {
			return id;
		}

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		long deposit(long id) {
			return id;
		}

		@DistributedLock(name = "reports", key = "#id")
		long report(long id) {
			return id;
		}

	}

	static class Charges {

		@Transactional
		@Idempotent(name = "charges", key = "#key", ignore = "work")
		int charge(String key, Supplier<Integer> work) {
			return work.get();
		}

	}

}
