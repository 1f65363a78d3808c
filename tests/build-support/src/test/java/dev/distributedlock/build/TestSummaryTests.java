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
package dev.distributedlock.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class TestSummaryTests {

	private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

	private static final String NO_REDIS = """
			<testcase><skipped type="org.opentest4j.TestAbortedException"><![CDATA[\
			org.opentest4j.TestAbortedException: No redis on this machine: install it
				at somewhere]]></skipped></testcase>""";

	@TempDir
	private Path project;

	@Test
	void skippedTestsOfAllModulesAreCountedByReason() throws IOException {
		report("core", START, "<testcase/><testcase><skipped message='Needs JDK 21'/></testcase>" + NO_REDIS);
		report("stores/redis", START, "<testcase/><testcase><failure/></testcase>" + NO_REDIS);
		assertThat(TestSummary.of(this.project, START, "the proofs").strip().lines()).containsExactly(
				"All modules: 2 tests passed, 1 failed, 3 were skipped.",
				"Skipped because they do not apply to this system, JDK, store or database:", "     1  Needs JDK 21",
				"Skipped because a server is missing (see CONTRIBUTING.md):",
				"     2  No redis on this machine: install it", "Not run: the proofs");
	}

	@Test
	void reportsOfAnEarlierBuildAreIgnored() throws IOException {
		report("core", START, "<testcase/>");
		report("stores/redis", START.minusSeconds(1), NO_REDIS);
		assertThat(TestSummary.of(this.project, START, "the proofs").strip().lines())
			.containsExactly("All modules: 1 tests passed, 0 failed, 0 were skipped.", "Not run: the proofs");
	}

	private void report(String module, Instant written, String tests) throws IOException {
		Path reports = Files.createDirectories(this.project.resolve(module).resolve("target/surefire-reports"));
		Path report = Files.writeString(reports.resolve("TEST-Some.xml"), "<testsuite>" + tests + "</testsuite>");
		Files.setLastModifiedTime(report, FileTime.from(written));
	}

}
