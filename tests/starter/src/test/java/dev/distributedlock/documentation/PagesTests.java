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
package dev.distributedlock.documentation;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.StoreMatrix;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that links have a target, that pages in two languages have the same sections, and
 * that the store table lists the in-memory store.
 */
class PagesTests {

	private static final Path PROJECT = Path.of("../..");

	private static final Pattern CODE = Pattern.compile("(?ms)^ *```(\\w*)\\R(.*?)\\R *```$");

	private static final Pattern CODE_IN_TEXT = Pattern.compile("`([^`]+)`");

	private static final Pattern HEADING = Pattern.compile("(?m)^(#+) (.+)$");

	private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");

	@Test
	void linksLeadToFilesAndHeadings() throws IOException {
		List<String> broken = new ArrayList<>();
		for (Path page : pages()) {
			LINK.matcher(prose(page))
				.results()
				.map((link) -> link.group(1))
				.filter((link) -> !link.contains("://") && !leads(page, link))
				.forEach((link) -> broken.add(PROJECT.relativize(page) + ": " + link));
		}
		assertThat(broken).isEmpty();
	}

	@Test
	void brokenLinkIsDetected() {
		Path page = PROJECT.resolve("README.md");
		assertThat(leads(page, "docs/guides/fencing.md#limits")).isTrue();
		assertThat(leads(page, "docs/guides/fencing.md#no-such-heading")).isFalse();
		assertThat(leads(page, "docs/no-such-page.md")).isFalse();
	}

	@Test
	void inMemoryStoreIsInTheTable() throws IOException {
		StoreMatrix.assertDescribes(new InMemoryLockStore());
	}

	@Test
	void pagesInTwoLanguagesHaveTheSameHeadingsAndCode() throws IOException {
		int translated = 0;
		for (Path page : pages()) {
			String name = page.getFileName().toString();
			if (name.endsWith(".zh-CN.md")) {
				Path original = page.resolveSibling(name.replace(".zh-CN.md", ".md"));
				assertThat(code(page)).as("code of %s", page).containsExactlyElementsOf(code(original));
				assertThat(codeInText(page)).as("code in the text of %s", page).containsAll(codeInText(original));
				assertThat(levels(page)).as("headings of %s", page).containsExactlyElementsOf(levels(original));
				translated++;
			}
		}
		assertThat(translated).isGreaterThanOrEqualTo(3);
	}

	private static boolean leads(Path page, String link) {
		String[] parts = link.split("#", 2);
		Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
		try {
			return Files.exists(target) && (parts.length == 1 || HEADING.matcher(prose(target))
				.results()
				.anyMatch((heading) -> anchor(heading.group(2)).equals(parts[1])));
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** Converts a heading to its anchor, as GitHub does. */
	private static String anchor(String heading) {
		return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
	}

	private static List<String> levels(Path page) throws IOException {
		return HEADING.matcher(prose(page)).results().map((heading) -> heading.group(1)).toList();
	}

	private static List<String> code(Path page) throws IOException {
		return CODE.matcher(Files.readString(page)).results().map(MatchResult::group).toList();
	}

	/** Returns the commands and names in sentences, in one line each. */
	private static List<String> codeInText(Path page) throws IOException {
		return CODE_IN_TEXT.matcher(prose(page))
			.results()
			.map((code) -> code.group(1).replaceAll("\\s+", " "))
			.toList();
	}

	private static String prose(Path page) throws IOException {
		return CODE.matcher(Files.readString(page)).replaceAll("");
	}

	private static List<Path> pages() throws IOException {
		List<Path> pages = new ArrayList<>();
		Files.walkFileTree(PROJECT, new SimpleFileVisitor<>() {

			@Override
			public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
				return folder.endsWith("target") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
			}

			@Override
			public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
				if (file.toString().endsWith(".md")) {
					pages.add(file);
				}
				return FileVisitResult.CONTINUE;
			}

		});
		return pages;
	}

}
