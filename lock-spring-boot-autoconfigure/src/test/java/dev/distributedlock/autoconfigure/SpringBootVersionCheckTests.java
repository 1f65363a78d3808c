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
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link SpringBootVersionCheck}. The script {@code .ci/generations} starts
 * real applications with these mistakes.
 */
class SpringBootVersionCheckTests {

	private static final String SHARED = DistributedLockAutoConfiguration.class.getName();

	private static final String ADAPTER = "dev.distributedlock.boot3.Boot3HealthAutoConfiguration";

	private static final String IDEMPOTENCY = "dev.distributedlock.idempotency.IdempotencyAutoConfiguration";

	@ParameterizedTest
	@ValueSource(strings = { "2.3.12.RELEASE", "2.7.18", "3.0.0", "3.4.13" })
	void olderVersionIsRejected(String version) {
		assertThatExceptionOfType(StoreStartupException.class)
			.isThrownBy(() -> SpringBootVersionCheck.checkMinimum(version))
			.withMessageContainingAll("3.5 or later", version)
			.satisfies((ex) -> assertThat(ex.action()).contains("lock-spring-boot3-starter"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "3.5.0", "3.5.16", "4.0.0", "4.3.0-SNAPSHOT", "5.0.0-M1" })
	void supportedVersionIsAccepted(String version) {
		assertThatNoException().isThrownBy(() -> SpringBootVersionCheck.checkMinimum(version));
	}

	@Test
	void starterForBoot4IsRejectedOnBoot3() {
		assertThatExceptionOfType(StoreStartupException.class)
			.isThrownBy(() -> SpringBootVersionCheck.checkModules("3.5.16", List.of(SHARED)))
			.withMessageContainingAll("3.5.16", "lock-spring-boot3-starter")
			.satisfies((ex) -> assertThat(ex.action())
				.contains("lock-spring-boot-autoconfigure with lock-spring-boot3-autoconfigure"));
	}

	@Test
	void starterForBoot3IsRejectedOnBoot4() {
		assertThatExceptionOfType(StoreStartupException.class)
			.isThrownBy(() -> SpringBootVersionCheck.checkModules("4.0.0", List.of(SHARED, ADAPTER)))
			.withMessageContainingAll("4.0.0", "lock-spring-boot-starter")
			.satisfies((ex) -> assertThat(ex.action())
				.contains("lock-spring-boot3-starter with lock-spring-boot-starter"));
	}

	@Test
	void modulesThatNeedBoot4AreNamedTogether() {
		List<String> names = List.of(SHARED, ADAPTER, store("etcd"), store("redis"), IDEMPOTENCY, store("kafka"));
		assertThatExceptionOfType(StoreStartupException.class)
			.isThrownBy(() -> SpringBootVersionCheck.checkModules("3.5.16", names))
			.withMessageEndingWith(": lock-store-etcd, lock-store-kafka.")
			.satisfies((ex) -> assertThat(ex.action()).contains("Spring Boot 4", "lock-store-jdbc"));
	}

	@Test
	void matchingAndThirdPartyModulesAreAccepted() {
		assertThatNoException().isThrownBy(() -> {
			SpringBootVersionCheck.checkModules("3.5.0", List.of(SHARED, ADAPTER, store("redis"), store("mongodb"),
					store("zookeeper"), store("consul"), "com.example.store.s3.S3AutoConfiguration"));
			SpringBootVersionCheck.checkModules("4.0.0", List.of(SHARED, store("etcd"), IDEMPOTENCY));
		});
	}

	@Test
	void modulesOnTheClassPathAreChecked(@TempDir Path directory) throws IOException {
		Files.writeString(Files.createDirectories(directory.resolve("META-INF/spring"))
			.resolve(AutoConfiguration.class.getName() + ".imports"), ADAPTER + "\n" + store("etcd"));
		try (URLClassLoader classes = new URLClassLoader(new URL[] { directory.toUri().toURL() });
				GenericApplicationContext context = new GenericApplicationContext()) {
			context.setClassLoader(classes);
			assertThatExceptionOfType(StoreStartupException.class)
				.isThrownBy(() -> new SpringBootVersionCheck().initialize(context))
				.withMessageContaining("Spring Boot");
		}
	}

	@Test
	void shadedJarWithoutTheListOfAutoConfigurationsIsRejected() {
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.setClassLoader(new ClassLoader(getClass().getClassLoader()) {

				@Override
				public Enumeration<URL> getResources(String name) throws IOException {
					return name.endsWith(".imports") ? Collections.emptyEnumeration() : super.getResources(name);
				}

			});
			assertThatExceptionOfType(StoreStartupException.class)
				.isThrownBy(() -> new SpringBootVersionCheck().initialize(context))
				.withMessageContainingAll("META-INF/spring/" + AutoConfiguration.class.getName() + ".imports",
						"without their locks")
				.satisfies((ex) -> assertThat(ex.action()).contains("AppendingTransformer"));
		}
	}

	private static String store(String name) {
		return "dev.distributedlock.store." + name + ".autoconfigure.StoreAutoConfiguration";
	}

}
