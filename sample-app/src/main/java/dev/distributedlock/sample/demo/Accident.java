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
import java.io.UncheckedIOException;

/** What can happen to an instance while it holds a lock. */
enum Accident {

	/** Nothing. */
	NONE(""),

	/** The process is paused for longer than the lease of the lock. */
	// The shell ignores Ctrl-C, because it has to resume this process.
	PAUSE("trap '' INT HUP; kill -STOP $PPID; sleep 15; kill -CONT $PPID"),

	/** The process ends without cleaning up. */
	KILL("kill -KILL $PPID");

	private final String script;

	Accident(String script) {
		this.script = script;
	}

	void happen() {
		if (this == NONE) {
			return;
		}
		try {
			new ProcessBuilder("/bin/sh", "-c", this.script).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
