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

import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The promise that the locks of an earlier commit survive an upgrade, for a store that
 * has a value for each lock. {@link StoredLogContract} is its counterpart for logs.
 */
public interface StoredSampleContract {

	/** The lock of the samples. */
	LockKey SAMPLE_KEY = LockKey.of("orders", "ä/1");

	/**
	 * Returns the store of the current test, which must be empty.
	 * @return the store
	 */
	LockStore store();

	/**
	 * Returns the name of the {@link StoredSample}.
	 * @return the name
	 */
	String sampleName();

	/**
	 * Reads what the server has for the current test, without the store.
	 * @return the content by name, in the terms of the server
	 * @throws Exception if the client fails
	 */
	Map<String, String> readFromServer() throws Exception;

	/**
	 * Writes a sample, without the store.
	 * @param sample the content by name
	 * @throws Exception if the client fails
	 */
	void writeToServer(Map<String, String> sample) throws Exception;

	/**
	 * Ends the lease of a holder in the sample.
	 * @param owner the holder
	 * @param token its token
	 * @return whether it was the holder
	 */
	default boolean endLeaseInSample(String owner, long token) {
		return store().release(SAMPLE_KEY, owner, token).toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
	}

	@ParameterizedTest
	@EnumSource
	default void sampleOfAnEarlierCommitIsKept(SampleLock lock) throws Exception {
		StoredSample sample = new StoredSample(StoredSample.COMMIT, sampleName());
		if (!lock.isSupportedBy(store())) {
			return;
		}
		if (StoredSample.isBeingWritten()) {
			sample.write(lock + ".tokens", lock.leaveIn(store(), SAMPLE_KEY));
			sample.write(lock.name(), readFromServer());
			return;
		}
		writeToServer(sample.read(lock.name()));
		lock.assertIsKeptIn(store(), SAMPLE_KEY, sample.read(lock + ".tokens"), this::endLeaseInSample);
	}

}
