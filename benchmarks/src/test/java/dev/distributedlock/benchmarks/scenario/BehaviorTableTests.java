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
package dev.distributedlock.benchmarks.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.benchmarks.rival.Library;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BehaviorTable}, and that the guide shows its rows.
 */
@Tag("merge")
class BehaviorTableTests {

	private static final Path PAGE = Path.of("..", "docs", "migration/comparison.md");

	@Test
	void pageHasTheFaultsInTheSameOrder() throws IOException {
		List<String> titles = Arrays.stream(FaultCase.values()).map(FaultCase::toString).toList();
		assertThat(rows()).extracting((row) -> row.get(0))
			.filteredOn(titles::contains)
			.containsExactlyElementsOf(titles);
		assertThat(rows()).last().extracting((row) -> row.get(0)).isEqualTo(titles.get(titles.size() - 1));
	}

	@Test
	@Tag("proof")
	@Timeout(600)
	void librariesDoWhatTheTablesSay() throws IOException {
		List<Behavior> cases = List.of(ContractCase.REENTRY, ContractCase.OTHER_THREAD, FaultCase.FORMER_HOLDER);
		List<List<String>> observed = BehaviorTable.observe(List.of(Library.values()), cases);
		assertThat(observed).extracting((column) -> column.get(0))
			.startsWith("granted; free after the last unlock")
			.endsWith("rejected as busy");
		assertThat(observed.get(0).get(1)).startsWith("free ");
		assertThat(observed.get(1).get(1)).isEqualTo("`IllegalMonitorStateException`");
		assertThat(rows()).contains(Stream
			.concat(Stream.of(FaultCase.FORMER_HOLDER.toString()), observed.stream().map((column) -> column.get(2)))
			.toList());
	}

	private static List<List<String>> rows() throws IOException {
		return Files.readString(PAGE)
			.lines()
			.takeWhile((line) -> !line.equals("## When Redis fails over"))
			.filter((line) -> line.startsWith("| "))
			.map((line) -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
			.toList();
	}

}
