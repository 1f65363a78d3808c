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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.autoconfigure.store.StoreStartupException;

import org.springframework.aot.AotDetector;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Fails startup unless the modules on the class path support the application's version of
 * Spring Boot. Otherwise, auto-configurations would back off silently, and before Spring
 * Boot 2.7, annotated methods would run without their locks. It is an initializer because
 * these versions do not find the auto-configurations, and neither does a shaded jar that
 * has lost their list.
 */
final class SpringBootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {

	private static final String BOOT_3 = "dev.distributedlock.boot3.";

	/** The modules that may need Spring Boot 4, by package name. */
	private static final Pattern MODULE = Pattern.compile("dev\\.distributedlock\\.store\\.(\\w+)\\..*");

	private static final List<String> STORES_ON_BOOT_3 = List.of("lock-store-redis", "lock-store-redlock",
			"lock-store-jdbc", "lock-store-kubernetes", "lock-store-mongodb", "lock-store-zookeeper",
			"lock-store-consul");

	/** Without one of these, annotations would have no effect, or the wrong one. */
	private static final List<String> ESSENTIAL = List.of(
			"dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration",
			"dev.distributedlock.idempotency.IdempotencyAutoConfiguration", BOOT_3 + "Boot3RedisAutoConfiguration");

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		String version = SpringBootVersion.getVersion();
		checkMinimum(version);
		// Checked at build time. A native image lacks the list of auto-configurations.
		if (!AotDetector.useGeneratedArtifacts()) {
			ClassLoader classes = context.getClassLoader();
			List<String> listed = ImportCandidates.load(AutoConfiguration.class, classes).getCandidates();
			checkListed(listed, (classes != null) ? classes : getClass().getClassLoader());
			checkModules(version, listed);
		}
	}

	private static void checkListed(List<String> autoConfigurations, ClassLoader classes) {
		for (String name : ESSENTIAL) {
			// Loading the class could fail for the lack of an optional dependency.
			if (!autoConfigurations.contains(name) && classes.getResource(name.replace('.', '/') + ".class") != null) {
				String file = "META-INF/spring/" + AutoConfiguration.class.getName() + ".imports";
				throw new StoreStartupException(
						"The auto-configuration " + name + " is on the class path, but no file " + file
								+ " lists it, so annotated methods would run without their locks.",
						"If the application is a shaded jar, append the files with that name from all dependencies: "
								+ "with an AppendingTransformer in Maven's Shade plugin, or with append() in Gradle's "
								+ "Shadow plugin. Or build the jar with Spring Boot's plugin.",
						null);
			}
		}
	}

	static void checkMinimum(String version) {
		if (number(version, 0) < 3 || (number(version, 0) == 3 && number(version, 1) < 5)) {
			throw new StoreStartupException(
					"Distributed locks need Spring Boot 3.5 or later, but this application runs on " + version + ".",
					"Upgrade to Spring Boot 3.5 and use dev.distributedlock:lock-spring-boot3-starter, or to "
							+ "Spring Boot 4 and use dev.distributedlock:lock-spring-boot-starter.",
					null);
		}
	}

	static void checkModules(String version, List<String> autoConfigurations) {
		boolean boot3 = number(version, 0) == 3;
		boolean adapters = autoConfigurations.stream().anyMatch((name) -> name.startsWith(BOOT_3));
		if (boot3 != adapters) {
			String present = boot3 ? "lock-spring-boot" : "lock-spring-boot3";
			String needed = boot3 ? "lock-spring-boot3" : "lock-spring-boot";
			throw new StoreStartupException(
					"This application runs on Spring Boot " + version + ", which needs dev.distributedlock:" + needed
							+ "-starter, but it has the distributed lock modules for Spring Boot " + (boot3 ? 4 : 3)
							+ ".",
					"Replace the dependency " + present + "-starter with " + needed + "-starter, or " + present
							+ "-autoconfigure with " + needed + "-autoconfigure.",
					null);
		}
		List<String> unsupported = boot3 ? needingBoot4(autoConfigurations) : List.of();
		if (!unsupported.isEmpty()) {
			throw new StoreStartupException(
					"This application runs on Spring Boot " + version + ", but these modules need Spring Boot 4: "
							+ String.join(", ", unsupported) + ".",
					"Upgrade to Spring Boot 4 and use dev.distributedlock:lock-spring-boot-starter, or remove these "
							+ "dependencies. The stores for Spring Boot 3.5 are " + String.join(", ", STORES_ON_BOOT_3)
							+ ".",
					null);
		}
	}

	private static List<String> needingBoot4(List<String> autoConfigurations) {
		return autoConfigurations.stream()
			.map(MODULE::matcher)
			.filter(Matcher::matches)
			.map((module) -> "lock-store-" + module.group(1))
			.filter((module) -> !STORES_ON_BOOT_3.contains(module))
			.distinct()
			.sorted()
			.toList();
	}

	private static int number(String version, int index) {
		return Integer.parseInt(version.split("\\.")[index]);
	}

	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

}
