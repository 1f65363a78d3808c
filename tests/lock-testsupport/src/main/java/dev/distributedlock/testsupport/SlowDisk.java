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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Replaces the disk flushes of a server with a fixed delay, so that its commits take the
 * same time on every machine.
 */
final class SlowDisk {

	private static final String SOURCE = """
			#include <time.h>
			int fsync(int file) {
			  struct timespec left = { NANOS / 1000000000, NANOS % 1000000000 };
			  while (nanosleep(&left, &left) != 0) {}
			  return 0;
			}
			int fdatasync(int file) { return fsync(file); }
			""";

	private SlowDisk() {
	}

	/** Compiles a library, and returns the start of a command that preloads it. */
	static List<String> prefix(Path folder, Duration delay) throws IOException {
		Platform.assumeLinux("LD_PRELOAD");
		if (TestServer.installed("cc").isEmpty()) {
			TestServer.missing("cc", "slow commits need a C compiler. apt-get install gcc libc6-dev");
		}
		Path source = Files.writeString(folder.resolve("slow-disk.c"), SOURCE);
		Path library = folder.resolve("slow-disk.so");
		DatabaseServer.run(List.of("cc", "-shared", "-fPIC", "-DNANOS=" + delay.toNanos(), "-o", library.toString(),
				source.toString()));
		return List.of("env", "LD_PRELOAD=" + library);
	}

}
