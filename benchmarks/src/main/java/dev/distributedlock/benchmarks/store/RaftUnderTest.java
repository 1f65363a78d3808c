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
package dev.distributedlock.benchmarks.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.raft.RaftLockStore;
import dev.distributedlock.store.raft.RaftLockStoreOptions;
import dev.distributedlock.testsupport.RedisServer;

import org.springframework.util.FileSystemUtils;

/**
 * Three instances that are the store themselves. The first two lock; the third one votes,
 * and is started again when a further instance is opened.
 */
final class RaftUnderTest extends StoreUnderTest {

	private static final int PEERS = 3;

	private final List<String> peers = IntStream.range(0, PEERS)
		.mapToObj((number) -> "n" + number + "=127.0.0.1:" + RedisServer.freePort())
		.toList();

	private final Path folder;

	private LockStore last;

	private int opened;

	RaftUnderTest() throws IOException {
		Path folder = Files.createTempDirectory("raft-");
		this.folder = folder;
		closing(() -> FileSystemUtils.deleteRecursively(folder));
		this.last = peer(PEERS - 1);
		closing(() -> this.last.close());
	}

	private LockStore peer(int number) {
		return new RaftLockStore(
				RaftLockStoreOptions.builder("n" + number, this.peers, this.folder.resolve("n" + number))
					.bindAddress("127.0.0.1")
					.volatileStorage(true)
					.responseTimeout(PATIENCE)
					.build());
	}

	@Override
	public boolean isLog() {
		return true;
	}

	@Override
	public List<String> rivals() {
		return List.of(OURS);
	}

	@Override
	Lock open(String rival) {
		throw new IllegalArgumentException(rival);
	}

	@Override
	public LockStore open() {
		int number = this.opened++;
		if (number < PEERS - 1) {
			return peer(number);
		}
		this.last.close();
		this.last = peer(PEERS - 1);
		return this.last;
	}

}
