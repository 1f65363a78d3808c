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
package dev.distributedlock.api;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.distributedlock.LockOptions;
import dev.distributedlock.internal.Internal;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares what {@code javap} prints for the API with {@code api.sig}. SigTest is not an
 * alternative: it cannot read type annotations such as {@code @Nullable}, and then passes
 * without comparing the members of the class.
 */
class ApiSignatureTests {

	private static final String ROOT = "dev.distributedlock";

	private static final Path SIGNATURES = Path.of("api.sig");

	@Test
	void apiMatchesItsDescription() throws IOException {
		String current = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
			.withImportOption((location) -> !location.contains("lock-testsupport"))
			.importPackages(ROOT)
			.stream()
			// An API type also exposes the members that it inherits.
			.filter((type) -> isApi(type) || type.getAllSubclasses().stream().anyMatch(ApiSignatureTests::isApi))
			.sorted(Comparator.comparing(JavaClass::getName))
			.map(ApiSignatureTests::describe)
			.collect(Collectors.joining("\n"));
		if (Boolean.getBoolean("api.update")) {
			Files.writeString(SIGNATURES, current);
		}
		assertThat(SIGNATURES).as("The API has changed. If that is intended, run this test with -Dapi.update")
			.hasContent(current);
	}

	@Test
	void membersWithTypeAnnotationsAreDescribed() {
		assertThat(describe(new ClassFileImporter().importClass(LockOptions.class)))
			.contains("public java.time.Duration waitTime();");
	}

	private static boolean isApi(JavaClass type) {
		return Stream.of(JavaModifier.PUBLIC, JavaModifier.PROTECTED).anyMatch(type.getModifiers()::contains)
				&& !type.isAnonymousClass() && !type.isAnnotatedWith(Internal.class)
				&& !type.getPackage().isAnnotatedWith(Internal.class)
				&& type.getEnclosingClass().map(ApiSignatureTests::isApi).orElse(true);
	}

	private static String describe(JavaClass type) {
		StringWriter output = new StringWriter();
		PrintWriter writer = new PrintWriter(output);
		// With the default class path, each call would open all jars of the test.
		int status = ToolProvider.findFirst("javap")
			.orElseThrow()
			.run(writer, writer, "-classpath", "target/classes", "-protected", "-constants",
					type.getSource().orElseThrow().getUri().toString());
		assertThat(status).as(output::toString).isZero();
		List<String> lines = output.toString()
			.lines()
			.filter((line) -> !line.startsWith("Compiled from") && !line.contains(" access$"))
			.toList();
		// The order of the members is not part of the API.
		return lines.get(0) + "\n"
				+ lines.subList(1, lines.size() - 1)
					.stream()
					.sorted()
					.map((member) -> member + "\n")
					.collect(Collectors.joining())
				+ "}\n";
	}

}
