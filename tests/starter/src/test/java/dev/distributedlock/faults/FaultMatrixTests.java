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
package dev.distributedlock.faults;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the tests named in the fault matrix exist.
 */
class FaultMatrixTests {

	private static final Path TABLE = Path.of("../..", "docs", "reference/faults.md");

	private static final Pattern REFERENCE = Pattern.compile("`(\\w+)#(\\w+)`");

	private static final Pattern SOURCE = Pattern.compile("(\\w+(Tests|Contract))\\.(java|kt)");

	@Test
	void everyTestOfTheTableExists() throws Exception {
		String table = Files.readString(TABLE);
		assertThat(REFERENCE.matcher(table).results()).hasSizeGreaterThan(40);
		assertThat(missing(table)).isEmpty();
	}

	@Test
	void testThatDoesNotExistIsFound() throws Exception {
		assertThat(missing("""
				| `FaultMatrixTests#everyTestOfTheTableExists` |
				| `FaultMatrixTests#missing`, `FaultMatrixTests#renamed`, `NoTests#renamed` |
				""")).containsExactly("FaultMatrixTests#missing", "FaultMatrixTests#renamed", "NoTests#renamed");
	}

	@Test
	void everyRowNamesATestOrIsMarkedAsNotCovered() throws Exception {
		String covered = Files.readString(TABLE).split("## Not covered")[0];
		assertThat(covered.lines().filter((line) -> line.startsWith("|")))
			.filteredOn((line) -> !line.startsWith("| ---") && !line.startsWith("| fault"))
			.hasSizeGreaterThan(30)
			.allMatch((line) -> REFERENCE.matcher(line).find());
	}

	private static List<String> missing(String table) throws IOException {
		Map<String, Path> sources = sources();
		List<String> missing = new ArrayList<>();
		Matcher references = REFERENCE.matcher(table);
		while (references.find()) {
			Path source = sources.get(references.group(1));
			if (source == null || !hasTest(Files.readString(source), references.group(2))) {
				missing.add(references.group(1) + "#" + references.group(2));
			}
		}
		return missing;
	}

	/** Returns the tests of all modules. */
	private static Map<String, Path> sources() throws IOException {
		Map<String, Path> sources = new HashMap<>();
		Files.walkFileTree(Path.of("../.."), new SimpleFileVisitor<>() {

			@Override
			public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
				return folder.endsWith("target") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
			}

			@Override
			public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
				Matcher name = SOURCE.matcher(file.getFileName().toString());
				if (name.matches()) {
					sources.put(name.group(1), file);
				}
				return FileVisitResult.CONTINUE;
			}

		});
		return sources;
	}

	/**
	 * Matches from the annotation to the name: before the body and before the next
	 * member.
	 */
	private static boolean hasTest(String source, String name) {
		return Pattern
			.compile("@(Test|ParameterizedTest|TestFactory)\\b(?:(?!\n\\R|\\{\\R).)*\\s" + name + "\\(", Pattern.DOTALL)
			.matcher(source)
			.find();
	}

}
