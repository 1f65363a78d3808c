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

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

import dev.distributedlock.LockStoreException;
import org.apache.ratis.util.AtomicFileOutputStream;

/**
 * The directory of this instance. It records its owner and the list of peers, because
 * each vote must count only once and two majorities must have an instance in common.
 */
final class Storage {

	/** File systems that are lost with the machine or the container. */
	private static final Set<String> VOLATILE = Set.of("tmpfs", "ramfs", "overlay", "aufs", "fuse.fuse-overlayfs");

	private Storage() {
	}

	/**
	 * Prepares the directory.
	 * @throws LockStoreException if locks would not be safe in it
	 */
	static void open(RaftLockStoreOptions options) throws IOException {
		Path folder = options.storage().toAbsolutePath();
		Files.createDirectories(folder);
		if (!options.volatileStorage()) {
			requirePersistent(folder, Files.getFileStore(folder).type());
		}
		Path owner = folder.resolve("peers");
		String expected = "id=" + options.id() + "\npeers=" + options.group() + "\n";
		if (!Files.exists(owner)) {
			write(owner.toFile(), expected.getBytes(StandardCharsets.UTF_8));
		}
		String found = Files.readString(owner);
		if (!found.equals(expected)) {
			throw rejection(folder + " belongs to " + oneLine(found) + ", but this instance is configured as "
					+ oneLine(expected) + ". The peers are fixed as long as the log exists. To change them, stop all "
					+ "instances, delete the storage of all of them, and start them with the same new list");
		}
	}

	static void requirePersistent(Path folder, String type) {
		if (VOLATILE.contains(type)) {
			throw rejection(folder + " is lost with this machine or container (" + type + "), and an instance that "
					+ "loses confirmed entries allows a lock to be granted twice. Use a directory on a "
					+ "persistent disk or volume. For tests, distributed-lock.raft.volatile-storage=true allows "
					+ "this one");
		}
	}

	/** Writes a file to disk atomically. */
	static void write(File file, byte[] content) throws IOException {
		AtomicFileOutputStream out = new AtomicFileOutputStream(file);
		try {
			out.write(content);
			out.close();
		}
		finally {
			// Has no effect after a success. Closing alone would keep half a file when
			// the disk is full.
			out.abort();
		}
	}

	private static LockStoreException rejection(String message) {
		return LockStoreException.nonRetryable(message);
	}

	private static String oneLine(String text) {
		return text.trim().replace("\n", ", ");
	}

}
