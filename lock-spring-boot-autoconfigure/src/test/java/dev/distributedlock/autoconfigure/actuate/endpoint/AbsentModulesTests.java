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
package dev.distributedlock.autoconfigure.actuate.endpoint;

import java.io.File;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.distributedlock.testsupport.FixedLocks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application starts without warnings when Spring Boot modules are absent.
 * Runs on a class path that really lacks them, because an application context runner
 * reads annotations that a real startup filters out by their metadata.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class AbsentModulesTests {

	private static final List<String> ALL = List.of("distributedLockHealthIndicator",
			"dev.distributedlock.locksEndpoint", "dev.distributedlock.metrics");

	@ParameterizedTest
	@CsvSource({ "NOTHING, ''", "/spring-boot-actuator, dev.distributedlock.locksEndpoint",
			"/spring-boot-health, distributedLockHealthIndicator", "micrometer-, dev.distributedlock.metrics",
			"/spring-boot-actuator|/spring-boot-health|micrometer-,"
					+ " dev.distributedlock.locksEndpoint|distributedLockHealthIndicator|dev.distributedlock.metrics" })
	void onlyTheBeansOfAbsentModulesAreMissing(String absentModules, String missingBeans, CapturedOutput output)
			throws Exception {
		List<String> present = new ArrayList<>(ALL);
		present.removeAll(List.of(missingBeans.split("\\|")));
		ClassLoader before = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader loader = classPathWithout(absentModules.split("\\|"))) {
			// Drivers are loaded only once, and other tests need them too.
			DriverManager.getDrivers();
			Thread.currentThread().setContextClassLoader(loader);
			Method start = loader.loadClass(Application.class.getName()).getDeclaredMethod("beanNames");
			start.setAccessible(true);
			assertThat((String[]) start.invoke(null)).filteredOn(ALL::contains)
				.containsExactlyInAnyOrderElementsOf(present);
		}
		finally {
			Thread.currentThread().setContextClassLoader(before);
		}
		assertThat(output).doesNotContain("Failed to introspect").doesNotContain("TypeNotPresent");
	}

	private static URLClassLoader classPathWithout(String... absentModules) throws MalformedURLException {
		String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
		List<URL> urls = new ArrayList<>();
		for (String entry : classPath.split(File.pathSeparator)) {
			if (List.of(absentModules).stream().noneMatch(entry::contains)) {
				urls.add(new File(entry).toURI().toURL());
			}
		}
		return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		FixedLocks locks() {
			return new FixedLocks();
		}

		static String[] beanNames() {
			SpringApplication application = new SpringApplication(Application.class);
			application.setWebApplicationType(WebApplicationType.NONE);
			application.setRegisterShutdownHook(false);
			application.setDefaultProperties(Map.of("distributed-lock.enabled", "false", "spring.jmx.enabled", "true",
					"management.endpoints.jmx.exposure.include", "locks", "spring.main.banner-mode", "off",
					// Spring Boot's auto-configuration for Kafka does not start without
					// Micrometer, and the one for Cassandra does not start without a
					// server.
					"spring.autoconfigure.exclude",
					"org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration,"
							+ "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration"));
			try (ConfigurableApplicationContext context = application.run()) {
				return context.getBeanDefinitionNames();
			}
		}

	}

}
