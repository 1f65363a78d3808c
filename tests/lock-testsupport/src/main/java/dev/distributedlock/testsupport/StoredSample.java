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
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * What an earlier commit has stored, as a resource in the folder {@code samples}. The
 * test that opens a sample also writes it, when {@code .ci/samples} runs that test on the
 * classes of the earlier commit.
 *
 * @param commit the commit that has written it
 * @param name the name of the file, usually that of the store
 */
public record StoredSample(String commit, String name) {

	/** The commit of the samples of all stores. Its logs have version 2. */
	public static final String COMMIT = "c1263e7c3";

	/** Why a sample must not be adapted to a change. */
	public static final String DATA_OUTLIVES_A_RELEASE = "Users have data that an earlier commit has stored. "
			+ "Revert the change, or keep reading that format. Do not change the sample";

	private static final String COMMIT_OF_LOG_VERSION_1 = "841cb4852";

	/** The folder into which samples are written, named after the running commit. */
	private static final @Nullable String TARGET = System.getProperty("test.samples.write");

	/**
	 * Returns the commits that have a sample of a log.
	 * @return one for each version of the log, or the one that is writing its sample
	 */
	public static Stream<String> commitsOfLogs() {
		return (TARGET != null) ? Stream.of(String.valueOf(Path.of(TARGET).getFileName()))
				: Stream.of(COMMIT_OF_LOG_VERSION_1, COMMIT);
	}

	/**
	 * Returns whether a test must write its sample instead of opening it.
	 * @return {@code true} if the test runs on the classes of an earlier commit
	 */
	public static boolean isBeingWritten() {
		return TARGET != null;
	}

	/**
	 * Reads a section.
	 * @param section the name of the section
	 * @return its content by name
	 */
	public Map<String, String> read(String section) {
		String resource = "samples/" + this.commit + "/" + this.name + ".properties";
		Map<String, String> content = new TreeMap<>();
		try (InputStream in = Objects.requireNonNull(StoredSample.class.getResourceAsStream(resource), resource)) {
			load(in).forEach((key, value) -> {
				if (key.toString().startsWith(section + "/")) {
					content.put(key.toString().substring(section.length() + 1), value.toString());
				}
			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		if (content.isEmpty()) {
			throw new IllegalStateException(resource + " has no section '" + section + "'");
		}
		return content;
	}

	/**
	 * Replaces a section.
	 * @param section the name of the section
	 * @param content its content by name
	 */
	public void write(String section, Map<String, String> content) {
		Path file = Path.of(Objects.requireNonNull(TARGET), this.name + ".properties");
		try (InputStream in = Files.exists(file) ? Files.newInputStream(file) : InputStream.nullInputStream()) {
			Properties all = load(in);
			all.keySet().removeIf((key) -> key.toString().startsWith(section + "/"));
			content.forEach((key, value) -> all.setProperty(section + "/" + key, value));
			StringWriter text = new StringWriter();
			all.store(text, null);
			List<String> lines = text.toString().lines().filter((line) -> !line.startsWith("#")).sorted().toList();
			Files.write(file, lines);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Properties load(InputStream in) throws IOException {
		Properties properties = new Properties();
		properties.load(new InputStreamReader(in, StandardCharsets.UTF_8));
		return properties;
	}

}
