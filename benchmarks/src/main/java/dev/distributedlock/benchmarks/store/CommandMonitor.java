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
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.testsupport.RespClient;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes commands that clients send from those that scripts call, which the Redis
 * statistics do not. It slows Redis down, so no times are measured while it runs.
 */
public final class CommandMonitor implements AutoCloseable {

	private static final String END = "end-of-monitor";

	private final RespClient monitor;

	private final RespClient control;

	// Written by the reader, and read after the reader has ended.
	private long sent;

	private final Thread reader = new Thread(this::readAll, "command-monitor");

	private long executed;

	public CommandMonitor(RedisUnderTest redis) {
		this.control = redis.connect();
		this.monitor = redis.connect();
		this.monitor.send("MONITOR");
		this.reader.setDaemon(true);
		this.reader.start();
	}

	/**
	 * Stops the monitor, and returns the commands.
	 * @return the commands; without PINGs, with which idle clients keep their connections
	 * open
	 */
	public Count stop() throws InterruptedException {
		this.control.send("ECHO", END);
		this.reader.join(TimeUnit.SECONDS.toMillis(30));
		if (this.reader.isAlive()) {
			throw new IllegalStateException("Redis does not keep up with MONITOR");
		}
		return new Count(this.sent, this.executed);
	}

	private void readAll() {
		try {
			while (true) {
				String line = String.valueOf(this.monitor.read());
				if (line.contains(END)) {
					return;
				}
				count(line);
			}
		}
		catch (IOException ex) {
			// closed
		}
	}

	private void count(String line) {
		Line parsed = Line.parse(line);
		if (parsed == null || parsed.command().equals("ping")) {
			return;
		}
		this.executed++;
		if (!parsed.inScript()) {
			this.sent++;
		}
	}

	@Override
	public void close() {
		this.control.close();
		this.monitor.close();
	}

	/**
	 * The recorded commands.
	 *
	 * @param sent how many commands clients sent
	 * @param executed how many commands ran, including those in scripts
	 */
	public record Count(long sent, long executed) {

		public double sentPer(double operations) {
			return this.sent / operations;
		}

		public double executedPer(double operations) {
			return this.executed / operations;
		}

	}

	/**
	 * A line such as {@code 1700000000.123456 [0 127.0.0.1:50000] "GET" "key"}, with
	 * {@code lua} as the address if a script called the command.
	 *
	 * @param inScript whether a script called it
	 * @param command the name of the command, in lower case
	 */
	record Line(boolean inScript, String command) {

		static @Nullable Line parse(String line) {
			int address = line.indexOf('[');
			int end = line.indexOf("] \"", address);
			int quote = line.indexOf('"', end + 3);
			if (address < 0 || end < 0 || quote < 0) {
				return null;
			}
			return new Line(line.substring(address, end).endsWith(" lua"),
					line.substring(end + 3, quote).toLowerCase(Locale.ROOT));
		}

	}

}
