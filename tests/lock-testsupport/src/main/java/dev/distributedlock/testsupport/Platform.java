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
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * What tests need from the operating system. A test is skipped where this is missing.
 */
public final class Platform {

	static final String SHELL = "/bin/sh";

	private Platform() {
	}

	static boolean hasShell() {
		return !OS.WINDOWS.isCurrentOs() && Files.isExecutable(Path.of(SHELL));
	}

	/** Skips the test on a machine without a POSIX shell. */
	public static void assumeShell() {
		Assumptions.assumeTrue(hasShell(), "Needs a POSIX shell, to start servers or to send signals");
	}

	/**
	 * Skips the test on other systems than Linux.
	 * @param feature what the test needs from Linux
	 */
	public static void assumeLinux(String feature) {
		Assumptions.assumeTrue(OS.LINUX.isCurrentOs(), "Needs Linux, for " + feature);
	}

	/**
	 * Sends a signal, or skips the test on a machine without a POSIX shell.
	 * @param signal such as {@code -STOP}
	 * @param pid the process
	 * @return whether the signal was sent, which it is not if the process has ended
	 */
	public static boolean signal(String signal, long pid) {
		assumeShell();
		try {
			// Every shell has "kill", but not every machine has the program.
			return new ProcessBuilder(SHELL, "-c", "kill " + signal + " " + pid).start().waitFor() == 0;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

}
