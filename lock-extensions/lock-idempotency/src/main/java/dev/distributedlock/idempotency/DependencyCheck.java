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

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Guides;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Fails startup if a library is missing or too old, where this module's POM cannot
 * prevent that. The JDBC artifacts differ between Spring Boot 3.5 and 4, and the
 * application manages the version of Jackson's annotations. It is an initializer because
 * the auto-configuration cannot be loaded without them, and must not back off.
 */
final class DependencyCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		if (!ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", context.getClassLoader())
				|| !ClassUtils.isPresent("org.springframework.boot.jdbc.DatabaseDriver", context.getClassLoader())) {
			throw new StoreStartupException(
					"@Idempotent stores results in a relational database, but Spring Boot's JDBC support "
							+ "is not on the class path.",
					"Add a dependency on 'org.springframework.boot:spring-boot-starter-jdbc', or remove lock-idempotency.",
					null);
		}
		checkJackson();
	}

	@SuppressWarnings("ReturnValueIgnored")
	private static void checkJackson() {
		try {
			JsonMapper.builder();
			// Jackson 3.0 starts without this constant, but fails on the first
			// collection.
			JsonFormat.Shape.POJO.name();
		}
		catch (LinkageError ex) {
			throw new StoreStartupException(
					"@Idempotent stores results with Jackson 3, which is missing or needs a newer "
							+ "jackson-annotations than the application has: " + ex,
					"Add a dependency on 'com.fasterxml.jackson.core:jackson-annotations:2.21' or later, which also "
							+ "works with Jackson 2.19, and do not exclude 'tools.jackson.core:jackson-databind'. See "
							+ Guides.URL + "reference/compatibility.md#idempotent-and-jackson-2",
					ex);
		}
	}

}
