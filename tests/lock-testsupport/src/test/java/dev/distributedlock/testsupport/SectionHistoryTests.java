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

import dev.distributedlock.testsupport.SectionHistory.Section;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The history checker finds planted violations, and nothing else.
 */
class SectionHistoryTests {

	private final SectionHistory history = new SectionHistory();

	@Test
	void sectionsOneAfterTheOtherAreRight() {
		add("a", 1, 5, 0, 10);
		add("a", 1, 6, 10, 20);
		add("b", 1, 3, 5, 15);
		assertThat(this.history.violations()).isEmpty();
	}

	@Test
	void readersMayMeet() {
		add("a", Integer.MAX_VALUE, 5, 0, 10);
		add("a", Integer.MAX_VALUE, 6, 5, 20);
		add("a", 1, 7, 20, 30);
		assertThat(this.history.violations()).isEmpty();
	}

	@Test
	void overlapOfExclusiveHoldersIsFound() {
		add("a", 1, 5, 0, 10);
		add("a", 1, 6, 9, 20);
		assertThat(this.history.violations()).singleElement().asString().contains("at most 1");
	}

	@Test
	void writerBesideReaderIsFound() {
		add("a", Integer.MAX_VALUE, 5, 0, 10);
		add("a", 1, 6, 9, 20);
		assertThat(this.history.violations()).singleElement().asString().contains("at most 1");
	}

	@Test
	void onePermitTooManyIsFound() {
		add("a", 2, 5, 0, 10);
		add("a", 2, 6, 1, 10);
		add("a", 2, 7, 2, 10);
		assertThat(this.history.violations()).singleElement().asString().contains("at most 2");
	}

	@Test
	void fallingTokenIsFound() {
		add("a", 1, 6, 0, 10);
		add("a", 1, 5, 11, 20);
		assertThat(this.history.violations()).singleElement().asString().contains("not larger than 6");
	}

	@Test
	void tokenThatIsGivenTwiceIsFound() {
		add("a", 2, 6, 0, 10);
		add("a", 2, 6, 5, 12);
		assertThat(this.history.violations()).singleElement().asString().contains("one token twice");
	}

	@Test
	void linesAreReadAsTheyWereWritten() {
		Section section = new Section("a:1", 3, 42, -7, 9, "worker-1/t2");
		assertThat(Section.of(section.line())).isEqualTo(section);
	}

	private void add(String key, int holders, long token, long start, long end) {
		this.history.add(new Section(key, holders, token, start, end, "test"));
	}

}
