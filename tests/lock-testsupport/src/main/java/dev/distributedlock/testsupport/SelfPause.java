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
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pauses this process with {@code SIGSTOP}. Its shell is started in advance, so that the
 * pause begins within a few milliseconds.
 */
public final class SelfPause {

	private final Process shell;

	/**
	 * Prepares one pause.
	 * @param duration its length, in whole seconds
	 */
	public SelfPause(Duration duration) throws IOException {
		Platform.assumeShell();
		String script = "read line || exit; kill -STOP %1$s; sleep %2$s; kill -CONT %1$s"
			.formatted(ProcessHandle.current().pid(), duration.toSeconds());
		this.shell = new ProcessBuilder("sh", "-c", script).start();
	}

	/** Pauses this process, and returns when it has resumed. */
	public void run() {
		try (OutputStream input = this.shell.getOutputStream()) {
			input.write('\n');
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		assertThat(this.shell.onExit().join().exitValue()).isZero();
	}

}
