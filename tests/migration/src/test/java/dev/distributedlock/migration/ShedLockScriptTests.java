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
package dev.distributedlock.migration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the script of the guide that adds {@code @ScheduledLock}, word for word.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The migration script needs a POSIX shell")
class ShedLockScriptTests {

	private static final String IMPORT = "import net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

	@TempDir
	private Path project;

	/** Each form, with the attributes that the script must copy. */
	static Stream<Arguments> forms() {
		return Stream.of(Arguments.of("@SchedulerLock(name = \"a\")", "\"a\""),
				Arguments.of("@SchedulerLock(name=\"a\",lockAtMostFor=\"5m\")", "\"a\", leaseTime = \"5m\""),
				Arguments.of("@SchedulerLock (\n\t\tname = \"a:b\",\n\t\tlockAtLeastFor = \"${x:PT30M}\"\n\t)",
						"\"a:b\""),
				Arguments.of("@SchedulerLock(lockAtLeastFor = \"0\", lockAtMostFor = \"2m\", name = \"a\")",
						"\"a\", leaseTime = \"2m\""),
				Arguments.of("@SchedulerLock(lockAtLeastFor = \"1m\",\n\t\tname = Names.JOB\n\t)", "Names.JOB"),
				Arguments.of("@SchedulerLock(name = PREFIX +\n\t\t\"a\", lockAtMostFor = MAX)",
						"PREFIX +\n\t\t\"a\", leaseTime = MAX"),
				Arguments.of("@SchedulerLock(name = (A + B))", "(A + B)"),
				Arguments.of("@SchedulerLock(name = \"${job.name:a}\")", "\"${job.name:a}\""),
				Arguments.of("@SchedulerLock(name = \"a (b), \\\"c)\\\" //d\")", "\"a (b), \\\"c)\\\" //d\""),
				Arguments.of("@SchedulerLock(lockAtMostFor = \"${name=x}\", name = \"a\")",
						"\"a\", leaseTime = \"${name=x}\""),
				Arguments.of("@SchedulerLock( // name = \"old\", 1)\n\t\tname = \"任务\" /* (, */ // 5\" :)\n\t)",
						"\"任务\""),
				Arguments.of("@Scheduled(cron = \"0 */5 * * * *\") @SchedulerLock(name = \"a\")", "\"a\""),
				Arguments.of("public @SchedulerLock(name = \"a\")", "\"a\""),
				Arguments.of("@net.javacrumbs.shedlock.spring.annotation.SchedulerLock(name = \"a\")", "\"a\""));
	}

	@Test
	void nameOfEachFormIsCopied() throws Exception {
		Map<Path, String> expected = new LinkedHashMap<>();
		for (Arguments form : forms().toList()) {
			for (String end : List.of("\n", "\r\n")) {
				for (String type : List.of(".java", ".kt")) {
					String semicolon = type.equals(".java") ? ";" : "";
					String head = "package a" + semicolon + "\n\n%s" + IMPORT + semicolon + "\n\nclass A {\n";
					String method = "\t" + form.get()[0] + "\n\tvoid run() { }\n";
					String added = "\t@ScheduledLock(name = " + form.get()[1] + ")\n";
					Path file = write(expected.size() + type,
							(head.formatted("") + method + method).replace("\n", end));
					expected.put(file,
							(head.formatted("import dev.distributedlock.annotation.ScheduledLock" + semicolon + "\n")
									+ added + method + added + method)
								.replace("\n", end));
				}
			}
		}
		runScript();
		expected.forEach((file, text) -> assertThat(file).content(StandardCharsets.UTF_8).isEqualTo(text));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			fixedDelay = 1000        | ''                        | ''                             | true
			fixedRateString = "${r}" | , lockAtLeastFor = "PT0S" | , defaultLockAtLeastFor = "1m" | true
			fixedRate = 1000         | , lockAtLeastFor = "1s"   | ''                             | false
			fixedRate = 1000         | ''                        | , defaultLockAtLeastFor = "1m" | false
			cron = "0 */5 * * * *"   | ''                        | ''                             | false
			""")
	void intervalJobWithoutAMinimumTimeBecomesAPoller(String schedule, String own, String defaults, boolean polls)
			throws Exception {
		write("Configuration.java",
				"@EnableSchedulerLock(defaultLockAtMostFor = \"10m\"" + defaults + ")\nclass C { }");
		String scheduled = "\t@Scheduled(" + schedule + ") // not fixedDelay\n\t@Transactional\n";
		String lock = "\t@SchedulerLock(name = \"a\"" + own + ")\n";
		Path file = write("A.java",
				IMPORT + ";\n" + scheduled + lock + "\tvoid a() { }\n" + lock + scheduled + "\tvoid b() { }\n");
		runScript();
		String added = polls
				? "\t@DistributedLock(name = \"a\", leaseTime = \"10m\", waitTime = \"0\", whenBusy = WhenBusy.SKIP)\n"
				: "\t@ScheduledLock(name = \"a\", leaseTime = \"10m\")\n";
		assertThat(file).content()
			.contains(added + scheduled + lock, added + lock + scheduled,
					"import dev.distributedlock.annotation." + (polls ? "WhenBusy;" : "ScheduledLock;"));
	}

	@Test
	void commentsStringsAndTheConfigurationStayAsTheyAre() throws Exception {
		String text = """
				import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;

				/**
				 * Use @SchedulerLock(name = "a").
				 */
				@EnableSchedulerLock(defaultLockAtMostFor = "10m") // @SchedulerLock(name = "b")
				class A {
					// @SchedulerLock(name = "c")
					String text = "@SchedulerLock(name = d)";
				}
				""";
		Path file = write("A.java", text);
		runScript();
		assertThat(file).hasContent(text);
	}

	private Path write(String name, String text) throws IOException {
		return Files.writeString(Files.createDirectories(this.project.resolve("my module/src")).resolve(name), text);
	}

	private void runScript() throws Exception {
		String script = Pattern.compile("(?s)```sh\n(grep [^\n]*perl .*?)\n```")
			.matcher(Files.readString(Path.of("../../docs/migration/shedlock.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
		Process process = new ProcessBuilder("sh", "-c", script).directory(this.project.toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

}
