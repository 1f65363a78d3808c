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

import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;

import javax.tools.ToolProvider;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles and runs the recipe of {@code docs/recipes/other-apis.md} with Spring
 * Integration 6.5, whose {@link LockRegistry} has no type parameter.
 */
class SpringIntegrationRecipeTests {

	private static final String RECIPE = "com.example.shop.recipes.IntegrationConfiguration";

	@Test
	void recipeCompilesAndAcquiresLocks(@TempDir Path classes) throws Exception {
		compile(classes);
		try (URLClassLoader loader = new URLClassLoader(new URL[] { classes.toUri().toURL() },
				getClass().getClassLoader())) {
			new ApplicationContextRunner().withClassLoader(loader)
				.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
						DistributedLockAutoConfiguration.class))
				.withUserConfiguration(loader.loadClass(RECIPE))
				.withPropertyValues("distributed-lock.store=in-memory")
				.run((context) -> {
					LockMonitor monitor = context.getBean(LockMonitor.class);
					LockRegistry registry = context.getBean(LockRegistry.class);
					List<LockMonitor.Held> held = registry.executeLocked("group", () -> monitor.held());
					assertThat(held).extracting(LockMonitor.Held::name).containsExactly("integration");
					assertThat(monitor.held()).isEmpty();
				});
		}
	}

	private static void compile(Path classes) {
		ByteArrayOutputStream messages = new ByteArrayOutputStream();
		int status = ToolProvider.getSystemJavaCompiler()
			.run(null, messages, messages, "-proc:none", "-d", classes.toString(), "-cp",
					System.getProperty("java.class.path"),
					"../../examples/recipes/src/main/java/" + RECIPE.replace('.', '/') + ".java");
		assertThat(status).as("%s", messages.toString(Charset.defaultCharset())).isZero();
	}

}
