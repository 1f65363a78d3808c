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
package dev.distributedlock.benchmarks.harness;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.benchmarks.Benchmarks;
import dev.distributedlock.benchmarks.harness.ConnectionCounter.Connections;
import dev.distributedlock.benchmarks.harness.DelayProxy.Traffic;

/**
 * A {@link DelayProxy} in a separate process, where the garbage collection of the clients
 * does not pause it.
 */
public final class ProxyProcess implements AutoCloseable {

	private static final Pattern HOST_AND_PORT = Pattern.compile("([\\w.-]+):(\\d+)(?=[/?]|$)");

	private static final String TRAFFIC = "traffic";

	private final ChildProcess process;

	private final String url;

	/**
	 * Starts a proxy.
	 * @param url the address of the server, in any form that contains {@code host:port}
	 * @param roundTrip the time to add to each round trip
	 */
	public ProxyProcess(String url, Duration roundTrip) {
		Matcher address = HOST_AND_PORT.matcher(url);
		if (!address.find()) {
			throw new IllegalArgumentException("With -Drtt, the address of the server must contain host:port");
		}
		this.process = new ChildProcess(List.of(ChildProcess.QUICK_COMPILER), Benchmarks.PROXY, address.group(1),
				address.group(2), Long.toString(roundTrip.toNanos() / 2));
		this.url = address.replaceFirst("127.0.0.1:" + this.process.hear());
	}

	/** Runs the proxy until the parent ends; called in the child process. */
	public static void run(String host, String port, String oneWayNanos) throws InterruptedException {
		BlockingQueue<String> questions = ChildProcess.hearParent();
		DelayProxy proxy = new DelayProxy(new InetSocketAddress(host, Integer.parseInt(port)),
				Duration.ofNanos(Long.parseLong(oneWayNanos)));
		ChildProcess.tellParent(Integer.toString(proxy.port()));
		while (true) {
			if (questions.take().equals(TRAFFIC)) {
				Traffic traffic = proxy.traffic();
				ChildProcess.tellParent(traffic.bytes() + " " + traffic.pieces() + " " + traffic.delayNanos());
			}
			else {
				Connections count = proxy.connections();
				ChildProcess
					.tellParent(count.open() + " " + count.peak() + " " + count.opened() + " " + count.requests());
			}
		}
	}

	/** Returns the address for clients, in the same form as that of the server. */
	public String url() {
		return this.url;
	}

	/** Returns what the proxy has delivered so far. */
	public Traffic traffic() {
		long[] numbers = ask(TRAFFIC);
		return new Traffic(numbers[0], numbers[1], numbers[2]);
	}

	/** Returns the connections of the clients so far. */
	public Connections connections() {
		long[] numbers = ask("connections");
		return new Connections(numbers[0], numbers[1], numbers[2], numbers[3]);
	}

	private long[] ask(String question) {
		this.process.tell(question);
		return Arrays.stream(this.process.hear().split(" ")).mapToLong(Long::parseLong).toArray();
	}

	@Override
	public void close() {
		this.process.close();
	}

}
