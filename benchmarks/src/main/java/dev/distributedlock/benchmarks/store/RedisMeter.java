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

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.testsupport.RespClient;

/**
 * Reads the statistics of Redis.
 */
public final class RedisMeter implements AutoCloseable {

	private final RespClient client;

	public RedisMeter(RedisUnderTest redis) {
		this.client = redis.connect();
	}

	public Reading read() {
		String info = String.valueOf(this.client.send("INFO", "all"));
		return new Reading((number(info, "used_cpu_user") + number(info, "used_cpu_sys")) * 1e6,
				number(info, "total_commands_processed"));
	}

	private static double number(String info, String name) {
		Matcher matcher = Pattern.compile("(?m)^" + name + ":([0-9.]+)").matcher(info);
		if (!matcher.find()) {
			throw new IllegalStateException("Redis does not report '" + name + "'");
		}
		return Double.parseDouble(matcher.group(1));
	}

	@Override
	public void close() {
		this.client.close();
	}

	/**
	 * The work of Redis since it started.
	 *
	 * @param cpuMicros processor time
	 * @param commands commands executed, including those in scripts
	 */
	public record Reading(double cpuMicros, double commands) {

		public Reading since(Reading earlier) {
			return new Reading(this.cpuMicros - earlier.cpuMicros, this.commands - earlier.commands);
		}

		@Override
		public String toString() {
			return String.format(Locale.ROOT, "%.0f commands in %.0f µs", this.commands, this.cpuMicros);
		}

	}

}
