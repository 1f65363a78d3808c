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
package dev.distributedlock.store.raft;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.SampleLock;
import dev.distributedlock.testsupport.StoredSample;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens the storage directories of earlier commits, with the file {@code peers} and the
 * files of Ratis. Each was copied while its peer was running, as after a kill.
 */
class StoredDirectoryIntegrationTests {

	/** The port is part of the samples. It is below those that systems assign. */
	private static final List<String> PEERS = List.of("n0=127.0.0.1:19877");

	/** About two thirds of the entries of a sample. */
	private static final long SNAPSHOT_ENTRIES = 40;

	private static final String STOPPED = "stopped";

	private static final String KILLED = "killed";

	@TempDir
	Path folder;

	@ParameterizedTest
	@MethodSource("dev.distributedlock.testsupport.StoredSample#commitsOfLogs")
	void sampleOfAnEarlierCommitIsKeptFromItsEntries(String commit) throws Exception {
		isKept(new StoredSample(commit, "raft"), RatisSettings.SNAPSHOT_ENTRIES);
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.testsupport.StoredSample#commitsOfLogs")
	void sampleOfAnEarlierCommitIsKeptFromItsSnapshot(String commit) throws Exception {
		isKept(new StoredSample(commit, "raft-snapshot"), SNAPSHOT_ENTRIES);
	}

	private void isKept(StoredSample sample, long snapshotEntries) throws Exception {
		if (StoredSample.isBeingWritten()) {
			write(sample, snapshotEntries);
			return;
		}
		Map<String, String> files = sample.read("files");
		assertThat(files.keySet().stream().anyMatch((name) -> name.contains("snapshot.")))
			.isEqualTo(snapshotEntries == SNAPSHOT_ENTRIES);
		writeFiles(files);
		// The second instance finds both versions in the directory.
		for (String group : List.of(STOPPED, KILLED)) {
			try (LockStore store = open(snapshotEntries)) {
				for (SampleLock lock : SampleLock.values()) {
					lock.assertIsKeptIn(store, lock.key(group), sample.read(group + "." + lock + ".tokens"));
				}
			}
		}
	}

	private void write(StoredSample sample, long snapshotEntries) throws Exception {
		for (String group : List.of(STOPPED, KILLED)) {
			try (LockStore store = open(snapshotEntries)) {
				for (SampleLock lock : SampleLock.values()) {
					sample.write(group + "." + lock + ".tokens", lock.leaveIn(store, lock.key(group)));
				}
				if (group.equals(KILLED)) {
					sample.write("files", readFiles());
				}
			}
		}
	}

	/** The probe is not repeated, because the first command must already succeed. */
	private LockStore open(long snapshotEntries) throws Exception {
		LockStore store = new RaftPeers(PEERS, this.folder).open(0, InstantSource.system(), snapshotEntries);
		try {
			store.probe().toCompletableFuture().get(1, TimeUnit.MINUTES);
			return store;
		}
		catch (Exception ex) {
			store.close();
			throw ex;
		}
	}

	/** Compressed, because a segment of the log is padded to a megabyte. */
	private Map<String, String> readFiles() throws IOException {
		Map<String, String> files = new TreeMap<>();
		try (Stream<Path> all = Files.walk(this.folder)) {
			// The lock file of Ratis contains the name of the host.
			for (Path file : all.filter(Files::isRegularFile)
				.filter((path) -> !path.endsWith("in_use.lock"))
				.toList()) {
				ByteArrayOutputStream bytes = new ByteArrayOutputStream();
				try (OutputStream out = new DeflaterOutputStream(bytes)) {
					Files.copy(file, out);
				}
				files.put(this.folder.relativize(file).toString(),
						Base64.getEncoder().encodeToString(bytes.toByteArray()));
			}
		}
		return files;
	}

	private void writeFiles(Map<String, String> files) throws IOException {
		for (Map.Entry<String, String> file : files.entrySet()) {
			Path path = this.folder.resolve(file.getKey());
			Files.createDirectories(path.getParent());
			try (InputStream in = new InflaterInputStream(
					new ByteArrayInputStream(Base64.getDecoder().decode(file.getValue())))) {
				Files.copy(in, path);
			}
		}
	}

}
