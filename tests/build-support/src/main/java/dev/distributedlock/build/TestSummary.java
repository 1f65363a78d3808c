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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Prints at the end of the build how many tests of all modules were skipped, and why.
 */
public final class TestSummary {

	/** How {@code TestServer} begins the reason for skipping a test. */
	private static final String MISSING_SERVER = "No \\S+ on this machine: .*";

	/** The reports are in {@code lock-stores/<store>/target/surefire-reports}. */
	private static final int REPORT_DEPTH = 5;

	private final Map<String, Integer> missingServers = new TreeMap<>();

	private final Map<String, Integer> notApplicable = new TreeMap<>();

	private int passed;

	private int failed;

	private TestSummary() {
	}

	/**
	 * Prints the summary.
	 * @param args the root of the project, the start of the build since the epoch, such
	 * as {@code 1000ms}, and a description of the tests that the active profiles exclude
	 * @throws IOException if a report cannot be read
	 */
	public static void main(String[] args) throws IOException {
		Instant start = Instant.ofEpochMilli(Long.parseLong(args[1].replace("ms", "")));
		System.out.print(of(Path.of(args[0]), start, args[2]));
	}

	static String of(Path project, Instant start, String excluded) throws IOException {
		TestSummary summary = new TestSummary();
		for (Path report : reports(project, start)) {
			summary.add(report);
		}
		return summary.format(excluded);
	}

	/** Ignores the reports of earlier builds, which may have had other profiles. */
	private static List<Path> reports(Path project, Instant start) throws IOException {
		try (Stream<Path> files = Files.find(project, REPORT_DEPTH,
				(file, attributes) -> file.toString().matches(".*surefire-reports.TEST-.*\\.xml")
						&& !attributes.lastModifiedTime().toInstant().isBefore(start))) {
			return files.toList();
		}
	}

	private void add(Path report) throws IOException {
		NodeList tests;
		try {
			tests = DocumentBuilderFactory.newInstance()
				.newDocumentBuilder()
				.parse(report.toFile())
				.getElementsByTagName("testcase");
		}
		catch (ParserConfigurationException | SAXException ex) {
			throw new IOException("Cannot read " + report, ex);
		}
		for (int i = 0; i < tests.getLength(); i++) {
			add((Element) tests.item(i));
		}
	}

	private void add(Element test) {
		if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
			String reason = reason(skipped);
			(reason.matches(MISSING_SERVER) ? this.missingServers : this.notApplicable).merge(reason, 1, Integer::sum);
		}
		else if (test.getElementsByTagName("failure").getLength()
				+ test.getElementsByTagName("error").getLength() > 0) {
			this.failed++;
		}
		else {
			this.passed++;
		}
	}

	/** A disabled test has a message; an aborted one may only have a stack trace. */
	private static String reason(Element skipped) {
		String text = skipped.hasAttribute("message") ? skipped.getAttribute("message") : skipped.getTextContent();
		return text.strip()
			.lines()
			.findFirst()
			.orElse("no reason given")
			.replaceFirst("^(\\S+Exception: )?(Assumption failed: )?", "");
	}

	private String format(String excluded) {
		StringBuilder text = new StringBuilder("%nAll modules: %s tests passed, %s failed, %s were skipped.%n"
			.formatted(this.passed, this.failed, total(this.missingServers) + total(this.notApplicable)));
		list(text, "Skipped because they do not apply to this system, JDK, store or database:", this.notApplicable);
		list(text, "Skipped because a server is missing (see CONTRIBUTING.md):", this.missingServers);
		return text + "Not run: %s%n%n".formatted(excluded);
	}

	private static int total(Map<String, Integer> reasons) {
		return reasons.values().stream().mapToInt(Integer::intValue).sum();
	}

	private static void list(StringBuilder text, String heading, Map<String, Integer> reasons) {
		if (!reasons.isEmpty()) {
			text.append(heading).append(System.lineSeparator());
			reasons.forEach((reason, tests) -> text.append("%6s  %s%n".formatted(tests, reason)));
		}
	}

}
