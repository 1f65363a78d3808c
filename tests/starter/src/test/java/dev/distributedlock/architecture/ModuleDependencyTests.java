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
package dev.distributedlock.architecture;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;

import dev.distributedlock.architecture.ModuleGraph.Edge;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the dependencies between the Maven modules. Each test then plants violations,
 * which its rule must detect.
 */
class ModuleDependencyTests {

	private static final ModuleGraph MODULES = new ModuleGraph(Path.of("../.."));

	@Test
	void coreDependsOnNoModule() {
		Predicate<Edge> forbidden = (edge) -> edge.from().equals("lock-core");
		assertThat(MODULES.edges()).noneMatch(forbidden);
		assertDetected(forbidden, "lock-core", "lock-testsupport", "test");
	}

	/** Their tests get it through the contract kit. */
	@Test
	void redisAndJdbcDoNotNeedStoreSupport() {
		Predicate<Edge> forbidden = (edge) -> Set.of("lock-store-redis", "lock-store-jdbc").contains(edge.from())
				&& edge.to().equals("lock-store-support") && !edge.testScope();
		assertThat(MODULES.edges()).noneMatch(forbidden);
		assertDetected(forbidden, "lock-store-redis", "lock-store-support", "compile");
		assertDetected(forbidden, "lock-store-jdbc", "lock-store-support", "runtime");
		// Through their parent, and through a dependency.
		assertDetected(forbidden, "lock-stores", "lock-store-support", "compile");
		assertDetected(forbidden, "lock-spring", "lock-store-support", "compile");
	}

	@Test
	void coreSpringLayerAndStoresDependOnNoExtension() {
		Predicate<Edge> forbidden = (edge) -> MODULES.isPublished(edge.from())
				&& !MODULES.isIn(edge.from(), "lock-extensions") && MODULES.isIn(edge.to(), "lock-extensions");
		assertThat(MODULES.edges()).noneMatch(forbidden);
		assertDetected(forbidden, "lock-spring-boot-starter", "lock-idempotency", "compile");
		assertDetected(forbidden, "lock-store-etcd", "lock-spring-boot-test", "test");
	}

	@Test
	void publishedModulesUseTestModulesOnlyInTestScope() {
		Predicate<Edge> forbidden = (edge) -> MODULES.isPublished(edge.from()) && MODULES.isIn(edge.to(), "tests")
				&& !edge.testScope();
		assertThat(MODULES.edges()).noneMatch(forbidden);
		assertDetected(forbidden, "lock-spring-boot-test", "lock-testsupport", "compile");
		assertDetected(forbidden, "lock-store-kafka", "lock-testsupport", "provided");
	}

	private static void assertDetected(Predicate<Edge> forbidden, String from, String to, String scope) {
		assertThat(MODULES.edgesWith(from, to, scope)).as("with a dependency of %s on %s", from, to)
			.anyMatch(forbidden);
	}

}
