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

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.store.redis.RedissonVersion;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the shared modules use only what Spring Boot 3.5 and its libraries have,
 * even on code paths that no other test takes.
 */
class LinkageTests {

	/**
	 * The classes that may have unresolved references, and the prefix of those
	 * references. Each is guarded by a condition or by a check for its presence.
	 */
	private static final Map<String, String> GUARDED = Map.ofEntries(
			Map.entry("LockHealthIndicator", "org/springframework/boot/health/"),
			Map.entry("LockHealthContributorAutoConfiguration", "org/springframework/boot/health/"),
			Map.entry("LockProblemDetailsAutoConfiguration$ErrorPagesConfiguration",
					"org/springframework/boot/webmvc/"),
			Map.entry("RedisLockStoreAutoConfiguration$DataRedisConfiguration", "org/springframework/boot/data/redis/"),
			Map.entry("ConnectionDetailsLocation", "org/springframework/boot/data/redis/"),
			Map.entry("ApplicationDatabase$ConnectionSettings", "org/springframework/boot/mongodb/"),
			Map.entry("LockDataSource$Hikari", "com/zaxxer/hikari/Hikari(DataSource.get)?CredentialsProvider"),
			Map.entry("LockMethodRetryPredicate", "org/springframework/resilience/"),
			Map.entry("LockGrpcAutoConfiguration", "io/grpc/|org/springframework/grpc/"),
			Map.entry("LockGrpcExceptionHandler", "io/grpc/|org/springframework/grpc/"));

	/** Annotations for the compiler. */
	private static final String IGNORED = "com/google/errorprone/";

	private final Linkage linkage = new Linkage();

	@Test
	void classPathHasTheOldestVersions() {
		assertThat(SpringBootVersion.getVersion()).isEqualTo("3.5.0");
		assertThat(Redisson.class.getPackage().getImplementationVersion())
			.isEqualTo(ReflectionTestUtils.getField(RedissonVersion.class, "OLDEST"));
	}

	@Test
	void everyReferenceCanBeResolved() throws IOException {
		Resource[] files = new PathMatchingResourcePatternResolver()
			.getResources("classpath*:dev/distributedlock/**/*.class");
		Map<String, List<String>> missing = new TreeMap<>();
		int checked = 0;
		for (Resource file : files) {
			if (file.getURL().toString().matches(".*(lock-testsupport|lock-store-tck|test-classes).*")) {
				continue;
			}
			checked++;
			byte[] classFile = file.getContentAsByteArray();
			String name = new ClassReader(classFile).getClassName().replaceFirst(".*/", "");
			String allowed = GUARDED.containsKey(name) ? IGNORED + '|' + GUARDED.get(name) : IGNORED;
			List<String> unguarded = this.linkage.missing(classFile)
				.stream()
				.filter((reference) -> !reference.matches("(" + allowed + ").*"))
				.toList();
			if (!unguarded.isEmpty()) {
				missing.put(name, unguarded);
			}
		}
		assertThat(checked).isGreaterThan(500);
		assertThat(missing).isEmpty();
	}

	@Test
	void referencesToSpringFramework7AreFound() {
		ClassWriter planted = new ClassWriter(0);
		planted.visit(Opcodes.V17, 0, "dev/distributedlock/boot3/Linkage", null, "java/lang/Object", null);
		planted.visitAnnotation("Lorg/springframework/context/annotation/Proxyable;", true);
		MethodVisitor method = planted.visitMethod(0, "run", "()V", null, null);
		method.visitTypeInsn(Opcodes.CHECKCAST, "org/springframework/core/Nullness");
		String advice = "org/springframework/web/method/ControllerAdviceBean";
		String added = "(Lorg/springframework/beans/factory/ListableBeanFactory;)Ljava/util/List;";
		method.visitMethodInsn(Opcodes.INVOKESTATIC, advice, "findAnnotatedBeans", added, false);
		method.visitMethodInsn(Opcodes.INVOKEVIRTUAL, advice, "getOrder", "()I", false);
		assertThat(this.linkage.missing(planted.toByteArray())).containsExactlyInAnyOrder(
				"org/springframework/context/annotation/Proxyable", "org/springframework/core/Nullness",
				advice + ".findAnnotatedBeans" + added);
	}

	/**
	 * Spring Boot ignores a name that it cannot find, so conditions on beans would be
	 * evaluated too early.
	 */
	@Test
	void orderingNamesEachAutoConfigurationOfSpringBootForBothGenerations() throws IOException {
		Set<String> oneGeneration = Set.of("LockHealthContributorAutoConfiguration", "LockGrpcAutoConfiguration");
		List<String> names = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("dev.distributedlock.") && !name.contains(".boot3."))
			.filter((name) -> !oneGeneration.contains(ClassUtils.getShortName(name)))
			.toList();
		assertThat(names).hasSizeGreaterThan(10);
		for (String name : names) {
			MergedAnnotation<AutoConfiguration> order = new SimpleMetadataReaderFactory().getMetadataReader(name)
				.getAnnotationMetadata()
				.getAnnotations()
				.get(AutoConfiguration.class);
			for (String attribute : List.of("afterName", "beforeName")) {
				Map<Boolean, List<String>> present = Stream.of(order.getStringArray(attribute))
					.filter((other) -> other.startsWith("org.springframework.boot."))
					// It has the same name in both.
					.filter((other) -> !other.endsWith(".SslAutoConfiguration"))
					.collect(Collectors.partitioningBy((other) -> ClassUtils.isPresent(other, null)));
				assertThat(present.get(true)).as("%s of %s for Spring Boot 3", attribute, name)
					.hasSameSizeAs(present.get(false));
			}
		}
	}

}
