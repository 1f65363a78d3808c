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
package dev.distributedlock.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The table of stores in {@code docs/reference/stores}, in each language.
 */
public final class StoreMatrix {

	private static final Map<StoreFeature, String> OPTIONS = new EnumMap<>(
			Map.of(StoreFeature.SHARED, "SHARED", StoreFeature.PERMITS, "permits", StoreFeature.QUEUE, "fair"));

	private StoreMatrix() {
	}

	/**
	 * Asserts that the table has a row for a running store, which lists the options of
	 * the annotation that the store does not support.
	 * @param store the store
	 * @throws IOException if a page cannot be read
	 */
	public static void assertDescribes(LockStore store) throws IOException {
		List<String> missing = OPTIONS.entrySet()
			.stream()
			.filter((option) -> !store.traits().has(option.getKey()))
			.map((option) -> '`' + option.getValue() + '`')
			.toList();
		assertThat(lastCell("docs/reference/stores/README.md", store.name()))
			.isEqualTo(missing.isEmpty() ? "none" : String.join(", ", missing));
		assertThat(lastCell("docs/reference/stores/README.zh-CN.md", store.name()))
			.isEqualTo(missing.isEmpty() ? "无" : String.join("、", missing));
	}

	private static String lastCell(String page, String store) throws IOException {
		List<String> rows = Files.readAllLines(root().resolve(page))
			.stream()
			.filter((line) -> line.startsWith("| ") && line.split("\\|")[2].contains("`" + store + "`"))
			.toList();
		assertThat(rows).as("rows of '%s' in %s", store, page).hasSize(1);
		String[] cells = rows.get(0).split("\\|");
		return cells[cells.length - 1].strip();
	}

	private static Path root() {
		Path directory = Path.of("").toAbsolutePath();
		while (!Files.exists(directory.resolve("mvnw"))) {
			directory = directory.getParent();
		}
		return directory;
	}

}
