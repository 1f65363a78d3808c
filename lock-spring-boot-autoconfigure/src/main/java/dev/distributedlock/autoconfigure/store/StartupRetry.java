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
package dev.distributedlock.autoconfigure.store;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Causes;

/**
 * Repeats a step of a store's startup if it may have failed only because the JVM is slow.
 */
public final class StartupRetry {

	/*-
	 * The first request loads the client, which takes seconds of CPU time. With a tenth of
	 * a processor, the request times out several times although the server is healthy.
	 *
	 * The exception does not tell this from an outage: several clients also report a
	 * refused connection as a timeout. Retrying all timeouts for a fixed period would delay
	 * those failures. The number of loaded classes does tell: it rises while the client is
	 * starting, and stays the same while the client waits for a server.
	 */

	/** Ends the retries if other threads keep loading classes. */
	static final Duration LIMIT = Duration.ofMinutes(2);

	/** Reporting a failure also loads a few classes. */
	static final int MIN_CLASSES = 10;

	/**
	 * A timeout of this length, as for JDBC, already allows for a slow start. Such an
	 * attempt counts as slow only if it has loaded a large client.
	 */
	private static final Duration LONG_ATTEMPT = Duration.ofSeconds(25);

	private static final int MIN_CLASSES_OF_LONG_ATTEMPT = 600;

	/** The first retry may only join a connection attempt that is about to time out. */
	private static final int RETRIES = 2;

	private static final Duration MAX_INTERVAL = Duration.ofSeconds(4);

	private static final int REFUSAL_TIMEOUT_MILLIS = 500;

	private final Ticker ticker;

	private final LongSupplier loadedClasses;

	private final LongConsumer pause;

	private final List<InetSocketAddress> servers;

	/** Creates an instance that observes this JVM. */
	public StartupRetry() {
		this(List.of());
	}

	StartupRetry(List<InetSocketAddress> servers) {
		this(Ticker.system(), StartupRetry::loadedClasses, LockSupport::parkNanos, servers);
	}

	StartupRetry(Ticker ticker, LongSupplier loadedClasses, LongConsumer pause, List<InetSocketAddress> servers) {
		this.servers = servers;
		this.ticker = ticker;
		this.loadedClasses = loadedClasses;
		this.pause = pause;
	}

	/**
	 * Runs a step until it succeeds.
	 * @param <T> the type of the result
	 * @param step the step, which must limit its own duration
	 * @param attempts the number of attempts if the JVM is not loading classes
	 * @param permanent matches the failures that are never retried
	 * @param diagnosis converts the last failure to the exception to throw
	 * @return the result of the step
	 */
	public <T> T run(Step<T> step, long attempts, Predicate<Throwable> permanent,
			Function<Throwable, StoreStartupException> diagnosis) {
		long start = this.ticker.nanos();
		long last = attempts;
		for (long attempt = 1;; attempt++) {
			long classes = this.loadedClasses.getAsLong();
			long begun = this.ticker.nanos();
			try {
				return step.run();
			}
			catch (Throwable ex) {
				if (ex instanceof Error || permanent.test(ex) || Thread.currentThread().isInterrupted()) {
					throw diagnosis.apply(ex);
				}
				long now = this.ticker.nanos();
				long loaded = this.loadedClasses.getAsLong() - classes;
				int threshold = (now - begun < LONG_ATTEMPT.toNanos()) ? MIN_CLASSES : MIN_CLASSES_OF_LONG_ATTEMPT;
				boolean slow = loaded >= threshold && !isRefused(ex) && !allServersRefuse();
				if (slow && now - start < LIMIT.toNanos()) {
					last = Math.max(last, attempt + RETRIES);
				}
				if (attempt >= last) {
					throw slow ? tooSlow(diagnosis.apply(ex), now - start) : diagnosis.apply(ex);
				}
				if (attempt >= attempts) {
					this.pause.accept(Math.max(0, interval(now - start) - (now - begun)));
				}
			}
		}
	}

	/**
	 * After a timeout, a client may fail immediately until it has reconnected. The slower
	 * the start has been, the longer that takes.
	 */
	private static long interval(long elapsed) {
		return Math.min(elapsed / 5, MAX_INTERVAL.toNanos());
	}

	/**
	 * Returns whether a server has refused the connection.
	 * @param failure the failure of a client
	 * @return {@code true} if the connection was refused
	 */
	public static boolean isRefused(Throwable failure) {
		// Netty and the JDK's HTTP client also use this exception for a timeout.
		return Causes.anyMatch(failure, (cause) -> cause instanceof ConnectException
				&& !String.valueOf(cause.getMessage()).contains("timed out"));
	}

	private boolean allServersRefuse() {
		return !this.servers.isEmpty() && this.servers.stream().allMatch(StartupRetry::refuses);
	}

	private static boolean refuses(InetSocketAddress server) {
		try {
			// A name such as localhost may have an address on which the server does not
			// listen.
			return Stream.of(InetAddress.getAllByName(server.getHostString()))
				.allMatch((address) -> refuses(address, server.getPort()));
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

	private static boolean refuses(InetAddress address, int port) {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(address, port), REFUSAL_TIMEOUT_MILLIS);
			return false;
		}
		catch (IOException ex) {
			return !(ex instanceof SocketTimeoutException);
		}
	}

	private static StoreStartupException tooSlow(StoreStartupException failure, long nanos) {
		return new StoreStartupException(String.valueOf(failure.getMessage()),
				"The JVM was still loading classes after " + TimeUnit.NANOSECONDS.toSeconds(nanos)
						+ "s, so the store may be healthy: check the CPU limit of the application first."
						+ System.lineSeparator() + failure.action(),
				failure.getCause());
	}

	static long loadedClasses() {
		try {
			return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
		}
		catch (LinkageError ex) {
			// A custom runtime image may lack the module java.management.
			return 0;
		}
	}

	/**
	 * A step that can be repeated.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface Step<T> {

		/**
		 * Makes one attempt.
		 * @return the result
		 * @throws Throwable if the attempt fails
		 */
		T run() throws Throwable;

	}

}
