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

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.log.LogLockStore;
import dev.distributedlock.store.log.ReplicatedLog;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The promise that the log of an earlier commit opens with all its locks, for a store
 * whose log is on a server. Each test needs an empty log.
 */
public interface StoredLogContract {

	/** The locks of an instance that has shut down. A snapshot contains them. */
	String STOPPED = "stopped";

	/** The locks of an instance that was killed. Their entries follow the snapshot. */
	String KILLED = "killed";

	/**
	 * Opens the log of the current test, with one partition.
	 * @param instance 0, 1 or 2
	 * @return the log, which the test closes
	 */
	ReplicatedLog openLog(int instance);

	/**
	 * Returns the name of the {@link StoredSample}.
	 * @return the name
	 */
	String sampleName();

	@ParameterizedTest
	@MethodSource("dev.distributedlock.testsupport.StoredSample#commitsOfLogs")
	default void sampleOfAnEarlierCommitIsKeptFromItsEntries(String commit) throws Exception {
		StoredSample sample = new StoredSample(commit, sampleName());
		if (StoredSample.isBeingWritten()) {
			write(sample);
			return;
		}
		try (RecordedLog log = new RecordedLog(openLog(0))) {
			log.writeEntries(sample);
		}
		// The server has given the entries new timestamps, and so new tokens.
		assertIsKept(sample, /* fromSnapshot= */ false);
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.testsupport.StoredSample#commitsOfLogs")
	default void sampleOfAnEarlierCommitIsKeptFromItsSnapshot(String commit) throws Exception {
		StoredSample sample = new StoredSample(commit, sampleName());
		if (StoredSample.isBeingWritten()) {
			return;
		}
		try (RecordedLog log = new RecordedLog(openLog(0))) {
			log.writeSnapshotAndLaterEntries(sample);
		}
		assertIsKept(sample, /* fromSnapshot= */ true);
	}

	private void write(StoredSample sample) throws Exception {
		try (LockStore stopped = open(new RecordedLog(openLog(0)))) {
			for (SampleLock lock : SampleLock.values()) {
				sample.write(lock + ".tokens", lock.leaveIn(stopped, lock.key(STOPPED)));
			}
		}
		RecordedLog log = new RecordedLog(openLog(1));
		try (LockStore killed = open(log)) {
			log.takeSnapshotAfterNextEntry();
			killed.probe().toCompletableFuture().get(1, TimeUnit.MINUTES);
			for (SampleLock lock : SampleLock.values()) {
				lock.leaveIn(killed, lock.key(KILLED));
			}
			log.saveAs(sample);
		}
	}

	private void assertIsKept(StoredSample sample, boolean fromSnapshot) throws Exception {
		try (LockStore store = open(openLog(1))) {
			for (SampleLock lock : SampleLock.values()) {
				lock.assertIsKeptIn(store, lock.key(STOPPED), fromSnapshot ? sample.read(lock + ".tokens") : Map.of());
			}
		}
		// This one finds both versions in the log.
		try (LockStore store = open(openLog(2))) {
			for (SampleLock lock : SampleLock.values()) {
				lock.assertIsKeptIn(store, lock.key(KILLED), Map.of());
			}
		}
	}

	/** The probe is not repeated, because the first command must already succeed. */
	private static LockStore open(ReplicatedLog log) throws Exception {
		LockStore store = new LogLockStore("log", log, Duration.ofSeconds(50));
		try {
			store.probe().toCompletableFuture().get(1, TimeUnit.MINUTES);
			return store;
		}
		catch (Exception ex) {
			store.close();
			throw ex;
		}
	}

}
