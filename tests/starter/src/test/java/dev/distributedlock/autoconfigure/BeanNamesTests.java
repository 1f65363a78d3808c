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

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.store.KnownStores;
import dev.distributedlock.store.kafka.autoconfigure.KafkaLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.reactive.context.AnnotationConfigReactiveWebServerApplicationContext;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the library's beans coexist with those of an application.
 */
@Tag("merge")
class BeanNamesTests {

	private static final String PACKAGE = "dev.distributedlock.";

	/**
	 * Spring Boot names a component of the health endpoint after its bean. The library
	 * does not define this one if the application has a bean with the same name.
	 */
	private static final String HEALTH = "distributedLockHealthIndicator";

	/**
	 * Nobody chooses a name that contains the package. With any other name, an
	 * application bean would cause a startup failure, or one of the two would replace the
	 * other.
	 * <p>
	 * Compares applications of both kinds, with each store, to the same without the
	 * library. Creates no beans, and needs no servers.
	 */
	@Test
	void everyNameContainsThePackage() {
		List<String> library = new ArrayList<>();
		ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader()).forEach(library::add);
		library.removeIf((name) -> !name.startsWith(PACKAGE));
		Set<String> added = new TreeSet<>();
		for (Supplier<GenericApplicationContext> kind : List.<Supplier<GenericApplicationContext>>of(
				AnnotationConfigServletWebServerApplicationContext::new,
				AnnotationConfigReactiveWebServerApplicationContext::new)) {
			for (String store : KnownStores.names()) {
				added.addAll(names(kind.get(), "distributed-lock.store=" + store));
			}
			added.addAll(names(kind.get(), "distributed-lock.redis.client=redisson"));
			added.addAll(names(kind.get(), "distributed-lock.enabled=false"));
			added.removeAll(names(kind.get(), "spring.autoconfigure.exclude=" + String.join(",", library)));
		}
		assertThat(added).as("all auto-configurations are loaded").containsAll(library);
		assertThat(added).filteredOn((name) -> !name.contains(PACKAGE)).containsExactly(HEALTH);
		assertThat(added).contains(PACKAGE + "leaderElection.feed");
	}

	private static List<String> names(GenericApplicationContext context, String property) {
		try (context) {
			TestPropertyValues
				.of(property, "distributed-lock.leader.elections=feed",
						"distributed-lock.fencing.jdbc.initialize-schema=always",
						"management.endpoints.web.exposure.include=*", "spring.data.redis.repositories.enabled=false")
				.applyTo(context);
			context.registerBean(Application.class);
			context.registerBean(DataSource.class);
			context.registerBean(EntityManagerFactory.class);
			context.refreshForAotProcessing(new RuntimeHints());
			return List.of(context.getBeanDefinitionNames());
		}
	}

	/**
	 * Spring Cloud Stream binds the only function of an application without being asked.
	 * A second one would disable this, and a single supplier would be published.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "redis", "kafka" })
	void noBeanIsAFunctionOfTheApplication(String store) {
		new ApplicationContextRunner().withPropertyValues("distributed-lock.store=" + store)
			.withConfiguration(
					AutoConfigurations.of(RedisLockStoreAutoConfiguration.class, KafkaLockStoreAutoConfiguration.class))
			.run((context) -> {
				assertThat(context.containsBean("dev.distributedlock.store")).isTrue();
				assertThat(context.getBeanNamesForType(Supplier.class)).isEmpty();
				assertThat(context.getBeanNamesForType(Function.class)).isEmpty();
				assertThat(context.getBeanNamesForType(Consumer.class)).isEmpty();
			});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
