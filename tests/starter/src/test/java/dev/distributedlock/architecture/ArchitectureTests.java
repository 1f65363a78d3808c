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

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the {@link ArchitectureRules} against this library, and against
 * {@code architecture.planted}, a small copy of its package tree that violates each rule.
 */
class ArchitectureTests {

	private static final String ROOT = "dev.distributedlock";

	private static final String PLANTED = ROOT + ".architecture.planted";

	private static final JavaClasses LIBRARY = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.withImportOption((location) -> !location.contains("lock-store-tck") && !location.contains("lock-testsupport")
				&& !location.contains("lock-spring-boot-test"))
		.importPackages(ROOT);

	private static final JavaClasses VIOLATIONS = new ClassFileImporter().importPackages(PLANTED);

	@Test
	void rulesAreCheckedAgainstTheLibrary() {
		assertThat(LIBRARY.contain(ROOT + ".LockRegistry")).isTrue();
		assertThat(LIBRARY.contain(ROOT + ".engine.DefaultLockRegistry")).isTrue();
		assertThat(LIBRARY.contain(ROOT + ".store.redis.RedissonLockStore")).isTrue();
		assertThat(LIBRARY.contain(ROOT + ".annotation.DistributedLock")).isTrue();
		assertThat(LIBRARY).noneMatch((type) -> type.getPackageName().startsWith(ROOT + ".architecture"));
	}

	/** Fails if {@code tests/api} lacks a module or leaves out a type. */
	@Test
	void signatureFileCoversTheApi() throws IOException {
		String signatures = Files.readString(Path.of("../api/api.sig"));
		assertThat(LIBRARY).filteredOn(ArchitectureRules::isApi)
			.allMatch((type) -> signatures.contains(" " + type.getName()));
	}

	@Test
	void guideForStoreAuthorsNamesOnlyApi() throws IOException {
		List<String> words = List
			.of(Files.readString(Path.of("../../docs/internals/writing-a-store.md")).split("\\W+"));
		assertThat(LIBRARY)
			.filteredOn((type) -> type.isTopLevelClass() && type.getSimpleName().matches("([A-Z][a-z]+){2,}")
					&& words.contains(type.getSimpleName()))
			.isNotEmpty()
			.allMatch(ArchitectureRules::isApi);
	}

	@TestFactory
	Stream<DynamicTest> libraryKeepsEachRule() {
		ArchitectureRules rules = new ArchitectureRules(ROOT);
		return Stream
			.of(rules.packagesAreFreeOfCycles(), rules.layersPointInward(), rules.floorsAreKept(),
					rules.storesDoNotKnowEachOther(), rules.onlyOneClassUsesInternalsOfRedisson(),
					rules.classesOfRedisClientStartWithItsName("Redisson", "org.redisson.."),
					rules.classesOfRedisClientStartWithItsName("Lettuce", "io.lettuce.."), rules.engineIsOnePackage(),
					rules.onlyTheRegistryUses("Engine"), rules.engineAndStoresShowOneType(),
					rules.apiShowsNothingInternal(), rules.rootPackageHasOnlyApi(),
					rules.methodsAre("LockLease", "key", "name", "token", "isValid", "ensureValid", "remaining",
							"extend", "onLost", "detach", "holdAtLeast", "close", "closeAsync"),
					rules.methodsAre("LockContext", "current", "find", "leases", "attach", "join"),
					rules.autoConfigurationsAreClosed(), rules.classConditionsAreNotOnBeanMethods(),
					rules.springComponentsAreNotRecords(), rules.onlyTheTickerReadsAClock(), rules.nobodySleeps(),
					rules.keysAreShownThroughTheirDisplay(), rules.onlyTheAnnotationIsCalledDistributedLock())
			.map((rule) -> DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(LIBRARY)));
	}

	@TestFactory
	Stream<DynamicTest> plantedViolationBreaksEachRule() {
		ArchitectureRules rules = new ArchitectureRules(PLANTED);
		return Stream.of(bites(rules.packagesAreFreeOfCycles(), "Cycle detected", "planted.RestlessLock"),
				bites(rules.layersPointInward(), "planted.RestlessLock", "planted.engine.OpenEngine"),
				bites(rules.layersPointInward(), "planted.engine.OpenEngine", "planted.interceptor.NosyInterceptor"),
				bites(rules.layersPointInward(), "planted.interceptor.NosyInterceptor", "planted.store.two"),
				bites(rules.layersPointInward(), "interceptor.expression.FarSightedKey", "interceptor.call.NosyCall"),
				bites(rules.floorsAreKept(), "planted.store.two", "planted.autoconfigure"),
				bites(rules.floorsAreKept(), "OpenAutoConfiguration", "planted.store.one"),
				bites(rules.floorsAreKept(), "NosyInterceptor", "org.springframework.boot"),
				bites(rules.storesDoNotKnowEachOther(), "planted.store.one.OneParts", "planted.store.two"),
				bites(rules.onlyOneClassUsesInternalsOfRedisson(), "planted.store.one.OneParts",
						"org.redisson.command"),
				bites(rules.classesOfRedisClientStartWithItsName("Redisson", "org.redisson.."),
						"redis.UnnamedTransport"),
				bites(rules.classesOfRedisClientStartWithItsName("Lettuce", "io.lettuce.."), "redis.UnnamedHelper"),
				bites(rules.onlyTheRegistryUses("OpenEngine"), "planted.RestlessLock"),
				bites(rules.engineIsOnePackage(), "planted.engine.part.EnginePart"),
				bites(rules.engineAndStoresShowOneType(), "planted.engine.OpenEngine"),
				bites(rules.engineAndStoresShowOneType(), "planted.store.one.OneParts"),
				bites(rules.apiShowsNothingInternal(), "planted.RestlessLock.engine()"),
				bites(rules.apiShowsNothingInternal(), "planted.engine.OpenEngine.parts()"),
				bites(rules.rootPackageHasOnlyApi(), "planted.RestlessLock"),
				bites(rules.rootPackageHasOnlyApi(), "planted.HookedLease>"),
				bites(rules.rootPackageHasOnlyApi(), "planted.HookedLease$Part"),
				bites(rules.methodsAre("HookedLease", "close"), "planted.HookedLease.hook()"),
				bites(rules.autoConfigurationsAreClosed(), "OpenAutoConfiguration", "FINAL"),
				bites(rules.autoConfigurationsAreClosed(), "OpenAutoConfiguration.bean()", "PUBLIC"),
				bites(rules.classConditionsAreNotOnBeanMethods(), "OpenAutoConfiguration.bean()"),
				bites(rules.springComponentsAreNotRecords(), "RecordService"),
				bites(rules.springComponentsAreNotRecords(), "RecordPostProcessor"),
				bites(rules.onlyTheTickerReadsAClock(), "RestlessLock", "System.nanoTime()"),
				bites(rules.onlyTheTickerReadsAClock(), "RestlessLock", "System.currentTimeMillis()"),
				bites(rules.onlyTheTickerReadsAClock(), "RestlessLock", "Instant.now()"),
				bites(rules.nobodySleeps(), "RestlessLock", "Thread.sleep"),
				bites(rules.keysAreShownThroughTheirDisplay(), "planted.CarelessText.ofParameter"),
				bites(rules.keysAreShownThroughTheirDisplay(), "planted.CarelessText.ofMethod"),
				bites(rules.keysAreShownThroughTheirDisplay(), "planted.CarelessText.ofVariable"),
				bites(rules.onlyTheAnnotationIsCalledDistributedLock(), "planted.DistributedLock"));
	}

	private static DynamicTest bites(ArchRule rule, String... parts) {
		return DynamicTest.dynamicTest(String.join(", ", parts), () -> {
			EvaluationResult result = rule.evaluate(VIOLATIONS);
			assertThat(result.getFailureReport().getDetails())
				.anySatisfy((detail) -> assertThat(detail).contains(parts));
		});
	}

}
