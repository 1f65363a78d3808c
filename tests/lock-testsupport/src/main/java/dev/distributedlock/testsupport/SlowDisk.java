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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Replaces the disk flushes of a server with a fixed delay, so that its commits take the
 * same time on every machine. It intercepts the system calls with seccomp, because
 * servers written in Go bypass the C library, and therefore {@code LD_PRELOAD}.
 */
public final class SlowDisk {

	private static final String SOURCE = "slow-disk.c";

	private SlowDisk() {
	}

	/**
	 * Returns whether this machine has a C compiler and supports seccomp notifications.
	 * @param folder a temporary folder, for a trial run
	 * @return whether servers can be started with a commit delay
	 */
	public static boolean isSupported(Path folder) {
		try {
			compile(folder);
			return true;
		}
		catch (IllegalStateException ex) {
			return false;
		}
	}

	/** Returns a command whose flushes take the given time, unless that is zero. */
	static List<String> wrap(List<String> command, Path folder, Duration delay) {
		if (delay.isZero()) {
			return command;
		}
		return Stream.concat(Stream.of(compile(folder), Long.toString(delay.toNanos())), command.stream()).toList();
	}

	private static String compile(Path folder) {
		String program = folder.resolve("slow-disk").toString();
		try (InputStream resource = Objects.requireNonNull(SlowDisk.class.getResourceAsStream(SOURCE))) {
			Path source = Files.write(folder.resolve(SOURCE), resource.readAllBytes());
			DatabaseServer.run(List.of("cc", "-o", program, source.toString()));
			// Otherwise, an unsupported kernel would only show as a startup timeout.
			DatabaseServer.run(List.of(program, "0", "true"));
			return program;
		}
		catch (IOException | IllegalStateException ex) {
			throw new IllegalStateException(
					"A commit delay needs Linux 5.0 or later with seccomp, and a C compiler. apt-get install gcc libc6-dev",
					ex);
		}
	}

}
