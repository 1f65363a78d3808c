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

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.testsupport.Platform;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for {@link Storage}.
 */
class StorageTests {

	private static final List<String> PEERS = List.of("a=h:1", "b=h:2", "c=h:3");

	@TempDir
	private Path folder;

	@Test
	void directoryCanBeReopenedByItsOwner() throws IOException {
		open("a", PEERS, 3);
		open("a", PEERS, 3);
		assertThat(Files.readString(this.folder.resolve("locks/peers"))).contains("id=a").contains("b=h:2");
	}

	@Test
	void changedPeersAreRejectedWithTheRemedy() throws IOException {
		open("a", PEERS, 3);
		assertRefused("a", List.of("a=h:1", "b=h:2", "d=h:4"), 3);
		assertRefused("a", PEERS, 1);
	}

	@Test
	void directoryOfAnotherInstanceIsRejected() throws IOException {
		open("a", PEERS, 3);
		assertRefused("b", PEERS, 3);
	}

	private void assertRefused(String id, List<String> peers, int voters) {
		assertThatThrownBy(() -> open(id, peers, voters)).isInstanceOfSatisfying(LockStoreException.class,
				(refusal) -> {
					assertThat(refusal.isRetryable()).isFalse();
					assertThat(refusal).hasMessageContaining("belongs to id=a")
						.hasMessageContaining("id=" + id)
						.hasMessageContaining("delete the storage of all of them");
				});
	}

	private void open(String id, List<String> peers, int voters) throws IOException {
		Storage.open(RaftLockStoreOptions.builder(id, peers, this.folder.resolve("locks"))
			.voters(voters)
			.volatileStorage(true)
			.build());
	}

	/** Such as a snapshot for which the disk has no room. */
	@Test
	void fileThatCannotBeWrittenIsNotCreated() {
		assertThatThrownBy(() -> Storage.write(this.folder.resolve("file").toFile(), null))
			.isInstanceOf(NullPointerException.class);
		assertThat(this.folder).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(strings = { "overlay", "fuse.fuse-overlayfs" })
	void containerWithoutVolumeIsRejected(String type) {
		assertThatThrownBy(() -> Storage.requirePersistent(this.folder, type)).isInstanceOf(LockStoreException.class)
			.hasMessageContaining("persistent disk or volume")
			.hasMessageContaining("distributed-lock.raft.volatile-storage=true");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ext4", "xfs", "apfs", "NTFS" })
	void diskIsAccepted(String type) {
		assertThatNoException().isThrownBy(() -> Storage.requirePersistent(this.folder, type));
	}

	@Test
	void memoryIsRejectedUnlessItIsForTests() throws IOException {
		Platform.assumeLinux("a tmpfs in /dev/shm");
		Path memory = Path.of("/dev/shm");
		assumeThat(memory).isDirectory();
		assumeThat(Files.getFileStore(memory).type()).isEqualTo("tmpfs");
		Path storage = Files.createTempDirectory(memory, "locks-");
		try {
			RaftLockStoreOptions.Builder options = RaftLockStoreOptions.builder("a", PEERS, storage);
			assertThatThrownBy(() -> Storage.open(options.build())).isInstanceOf(LockStoreException.class)
				.hasMessageContaining(storage + " is lost")
				.hasMessageContaining("(tmpfs)");
			Storage.open(options.volatileStorage(true).build());
			assertThat(storage.resolve("peers")).exists();
		}
		finally {
			Files.deleteIfExists(storage.resolve("peers"));
			Files.deleteIfExists(storage);
		}
	}

}
