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

import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.harness.Statistics;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;
import org.jspecify.annotations.Nullable;

/**
 * The Redis that the rivals share: the one at {@code -Dredis.url=redis://host:port}, or
 * else one that is started for the run. With {@code -Drtt=600us} the rivals reach it
 * through a {@link ProxyProcess}.
 */
public final class RedisUnderTest implements AutoCloseable {

	private static final int PINGS = 500;

	private final URI direct;

	private final URI forRivals;

	private final @Nullable RedisServer server;

	private final @Nullable ProxyProcess proxy;

	private RedisUnderTest(URI direct, @Nullable RedisServer server, Duration roundTrip) {
		this.direct = direct;
		this.server = server;
		if (roundTrip.isZero()) {
			this.proxy = null;
			this.forRivals = direct;
			return;
		}
		this.proxy = new ProxyProcess(direct.toString(), roundTrip);
		this.forRivals = URI.create(this.proxy.url());
	}

	public static RedisUnderTest open() {
		Duration roundTrip = Settings.duration("rtt", "0");
		String url = System.getProperty("redis.url");
		if (url != null) {
			return new RedisUnderTest(URI.create(url), null, roundTrip);
		}
		RedisServer started = RedisServer.start();
		return new RedisUnderTest(URI.create(started.url()), started, roundTrip);
	}

	/** Returns the address for the rivals. */
	public String url() {
		return this.forRivals.toString();
	}

	/** Returns a connection that bypasses the proxy, for observing the rivals. */
	RespClient connect() {
		return new RespClient(this.direct.getHost(), this.direct.getPort());
	}

	/**
	 * Returns the version of Redis and the round trip time, for the description of a run.
	 */
	public String describe() {
		try (RespClient near = connect();
				RespClient far = new RespClient(this.forRivals.getHost(), this.forRivals.getPort())) {
			String version = String.valueOf(near.send("INFO", "server"))
				.replaceAll("(?s).*redis_version:(\\S+).*", "$1");
			return String.format(Locale.ROOT, "Redis %s, round trip %.0f µs", version, medianPingMicros(far));
		}
	}

	private static double medianPingMicros(RespClient client) {
		long[] nanos = new long[PINGS];
		// The first half is the warm-up for the JIT compiler.
		for (int i = 0; i < 2 * PINGS; i++) {
			long start = System.nanoTime();
			client.send("PING");
			nanos[i % PINGS] = System.nanoTime() - start;
		}
		Arrays.sort(nanos);
		return Statistics.percentile(nanos, 0.5) / 1000.0;
	}

	@Override
	public void close() {
		if (this.proxy != null) {
			this.proxy.close();
		}
		if (this.server != null) {
			this.server.close();
		}
	}

}
