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
package dev.distributedlock.sample.demo;

import java.io.IOException;

import dev.distributedlock.sample.RejectedException;

import org.springframework.http.HttpStatus;

/** What can happen to an instance while it holds a lock. */
enum Accident {

	/** Nothing. */
	NONE,

	/** The process is paused for longer than the lease of the lock. */
	PAUSE,

	/** The process ends without cleaning up. */
	KILL;

	/** The exit status of a process that was ended with {@code kill -9}. */
	private static final int KILLED = 137;

	/** The shell ignores Ctrl-C, because it has to resume this process. */
	private static final String PAUSE_SCRIPT = "trap '' INT HUP; kill -STOP $PPID; sleep 15; kill -CONT $PPID";

	void happen() {
		if (this == PAUSE) {
			pause();
		}
		else if (this == KILL) {
			Runtime.getRuntime().halt(KILLED);
		}
	}

	private static void pause() {
		try {
			new ProcessBuilder("/bin/sh", "-c", PAUSE_SCRIPT).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.start();
		}
		catch (IOException ex) {
			throw new RejectedException(HttpStatus.CONFLICT, "Not possible here",
					"Pausing an instance needs a POSIX shell. On Windows, run the shop in WSL", ex);
		}
	}

}
