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

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.interceptor.expression.Root;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.config.BaseConfig;
import org.redisson.config.Config;
import org.redisson.config.NameMapper;

import org.springframework.aot.AotDetector;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.ReflectionHintsPredicates;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringProperties;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for what is decided while an application is built.
 */
class AheadOfTimeTests {

	@ParameterizedTest
	@CsvSource({ "store=in-memory, store=redis", "store=in-memory, enabled=true", "enabled=false, enabled=true",
			"store=redis, enabled=false", "store=none, store=jdbc", "store=redis, store=custom",
			"redis.client=redisson, redis.client=lettuce", "store=redis, leader.elections[0]=feed",
			"events.enabled=false, store=redis", "store=redis, web.problem-details.enabled=false",
			"store=redis, fencing.jdbc.initialize-schema=always",
			"fencing.jdbc.initialize-schema=, fencing.jdbc.initialize-schema=always" })
	void changedSelectionOfBeansFailsAtStartup(String processed, String started) {
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> start(processed, started))
			.satisfies((ex) -> assertThat(ex.action()).contains("process-aot"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';',
			value = { "enabled=true; store=REDIS", "leader.elections=a,b; leader.elections=b,a",
					"fencing.jdbc.initialize-schema=always; fencing.jdbc.initialize-schema=never",
					"key-prefix=a; key-prefix=b" })
	void otherChangesAreAccepted(String processed, String started) {
		assertThatNoException().isThrownBy(() -> start(processed, started));
	}

	private static void start(String processed, String started) {
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			MockEnvironment build = new MockEnvironment();
			TestPropertyValues.of("distributed-lock." + processed).applyTo(build);
			new AheadOfTimeCheck.Registrar(build).registerBeanDefinitions(AnnotationMetadata.introspect(Object.class),
					context);
			TestPropertyValues.of("distributed-lock." + started).applyTo(context);
			SpringProperties.setFlag(AotDetector.AOT_ENABLED);
			context.refresh();
		}
		finally {
			SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
		}
	}

	@Test
	void reflectionAndResourcesHaveHints() {
		ReflectionHintsPredicates reflection = RuntimeHintsPredicates.reflection();
		RuntimeHints hints = hints();
		assertThat(List.of(reflection.onMethodInvocation(Root.class, "digest"),
				reflection.onMethodInvocation(NameMapper.class, "direct"),
				reflection.onMethodInvocation(Config.class, "setPassword"),
				reflection.onMethodInvocation(BaseConfig.class, "getNameMapper"),
				reflection.onMethodInvocation(DataSourceTransactionManager.class, "getDataSource"),
				reflection.onMethodInvocation(RedisCacheManager.class, "getCacheWriter"),
				RuntimeHintsPredicates.proxies().forInterfaces(NameMapper.class)))
			.allMatch((hint) -> hint.test(hints));
		assertThat(List.of("fencing/jdbc", "idempotency", "store/jdbc"))
			.allMatch((folder) -> RuntimeHintsPredicates.resource()
				.forResource("dev/distributedlock/" + folder + "/schema-postgresql.sql")
				.test(hints));
	}

	@Test
	void eachTypeWhosePresenceIsTestedHasAHint() throws IOException {
		Pattern test = Pattern.compile("(?:isPresent|forName)\\(\\s*\"([\\w.]+)\"");
		Set<String> types = new TreeSet<>();
		for (File module : new File("../..").listFiles((folder, name) -> name.startsWith("lock-"))) {
			for (File source : sources(module).toList()) {
				test.matcher(Files.readString(source.toPath())).results().forEach((found) -> types.add(found.group(1)));
			}
		}
		RuntimeHints hints = hints();
		assertThat(types).filteredOn((type) -> ClassUtils.isPresent(type, null))
			.hasSizeGreaterThan(5)
			.allMatch((type) -> RuntimeHintsPredicates.reflection().onType(TypeReference.of(type)).test(hints));
	}

	private RuntimeHints hints() {
		RuntimeHints hints = new RuntimeHints();
		ClassLoader classes = getClass().getClassLoader();
		Stream.of(DistributedLockAutoConfiguration.class.getAnnotation(ImportRuntimeHints.class).value())
			.forEach((type) -> BeanUtils.instantiateClass(type).registerHints(hints, classes));
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter((registrar) -> registrar.getClass().getName().startsWith("dev.distributedlock."))
			.forEach((registrar) -> registrar.registerHints(hints, classes));
		return hints;
	}

	private static Stream<File> sources(File file) {
		File[] children = file.listFiles((folder, name) -> !name.matches("target|test|.*RuntimeHints.java"));
		return (children != null) ? Stream.of(children).flatMap(AheadOfTimeTests::sources)
				: Stream.of(file).filter((it) -> it.getName().endsWith(".java"));
	}

}
