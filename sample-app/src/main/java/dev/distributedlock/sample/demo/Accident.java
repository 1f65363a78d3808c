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
