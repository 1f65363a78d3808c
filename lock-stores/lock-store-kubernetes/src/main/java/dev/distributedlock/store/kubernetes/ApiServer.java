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
package dev.distributedlock.store.kubernetes;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.BlockingCalls;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the API server, applies a timeout and a concurrency limit, and honors
 * {@code Retry-After}. Thread-safe.
 */
final class ApiServer {

	/*-
	 * Writes of existing Leases, which include all renewals and releases, have their own
	 * threads and throttle. A burst of new locks therefore neither queues in front of
	 * them, nor causes them to be throttled for a time that could outlast a lease. If
	 * they are throttled themselves, all requests pause.
	 *
	 * HTTP/1.1 is used because a request that times out then closes its connection. With
	 * HTTP/2, all later requests would be sent into the connection to a dead server.
	 */

	private static final int THREADS = 4;

	/** Each lock that the instance holds may have a renewal in the queue. */
	private static final int QUEUE = 10_000;

	private final Ticker clock = Ticker.system();

	private final BlockingCalls urgentCalls = new BlockingCalls("distributed-lock-kubernetes-updates", THREADS, QUEUE,
			ApiServer::failure);

	private final BlockingCalls otherCalls = new BlockingCalls("distributed-lock-kubernetes-calls", THREADS, QUEUE,
			ApiServer::failure);

	private final Throttle urgentThrottle = new Throttle(this.clock);

	private final Throttle otherThrottle = new Throttle(this.clock);

	private final CountDownLatch closed = new CountDownLatch(1);

	private final String address;

	private final Supplier<String> token;

	private final Duration timeout;

	private final HttpClient client;

	/**
	 * A separate client, because canceling a watch can break the client's other requests.
	 */
	private final HttpClient watcher;

	private volatile boolean authorized;

	ApiServer(URI address, Supplier<String> token, HttpClient.Builder http, Duration timeout) {
		// The address is not shown, because it may contain a password.
		if (!address.toString().matches("https?://[^?#@]+") || address.getHost() == null) {
			throw new IllegalArgumentException(
					"The API server address must look like https://host:6443, without user info or a query");
		}
		this.address = address.toString().replaceFirst("/+$", "");
		this.token = token;
		this.timeout = timeout;
		this.client = http.version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout).build();
		this.watcher = http.build();
	}

	/**
	 * Runs a command on another thread.
	 * @param urgent whether it writes an existing Lease
	 * @param command sends one or more requests, which share one timeout
	 */
	<T> CompletionStage<T> call(boolean urgent, Function<Call, T> command) {
		Call call = new Call(urgent, this.clock.nanos() + this.timeout.toNanos());
		return (urgent ? this.urgentCalls : this.otherCalls).call(() -> command.apply(call));
	}

	/**
	 * Opens a watch. Blocks while the token is read.
	 * @param events receives the lines of a successful response
	 * @return completes when the response has ended; canceling it closes the connection
	 */
	CompletableFuture<?> stream(String path, Flow.Subscriber<String> events) {
		return this.watcher.sendAsync(request("GET", path, null), (response) -> {
			this.otherThrottle.observe(response.statusCode(), response.headers());
			return (response.statusCode() == 200) ? BodySubscribers.fromLineSubscriber(events)
					: BodySubscribers.discarding();
		});
	}

	/** Returns how long to wait before a watch may be opened. */
	long pauseNanos() {
		return this.otherThrottle.remainingNanos();
	}

	private HttpRequest request(String method, String path, @Nullable String body) {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(this.address + path))
			.header("Accept", "application/json")
			.header("Content-Type", "application/json")
			.header("User-Agent", "distributed-lock")
			.method(method, (body != null) ? BodyPublishers.ofString(body) : BodyPublishers.noBody());
		String token = this.token.get().strip();
		// The client would quote an invalid header in its exception.
		if (!token.chars().allMatch((c) -> c > ' ' && c <= '~')) {
			throw LockStoreException
				.nonRetryable("The bearer token must be one line of ASCII characters without spaces");
		}
		return (token.isEmpty() ? request : request.header("Authorization", "Bearer " + token)).build();
	}

	void close() {
		this.closed.countDown();
		this.urgentCalls.close();
		this.otherCalls.close();
	}

	private static LockStoreException failure(Throwable cause) {
		return LockStoreException.retryable("The Kubernetes API server cannot be reached (" + cause + ')', cause);
	}

	/** The requests of one command. */
	final class Call {

		private final boolean urgent;

		private final long deadline;

		private Call(boolean urgent, long deadline) {
			this.urgent = urgent;
			this.deadline = deadline;
		}

		/**
		 * Sends a request and waits for its response. It is retried only after a 429,
		 * which is the only failure that proves that nothing was written.
		 */
		ApiResponse send(String method, String path, @Nullable String body) {
			try {
				HttpResponse<String> response;
				do {
					awaitThrottle();
					response = exchange(request(method, path, body));
					ApiServer.this.otherThrottle.observe(response.statusCode(), response.headers());
					throttle().observe(response.statusCode(), response.headers());
				}
				while (response.statusCode() == ApiResponse.TOO_MANY_REQUESTS);
				ApiResponse result = new ApiResponse(response.statusCode(), Json.parse(response.body()),
						ApiServer.this.authorized);
				if (result.isSuccess()) {
					ApiServer.this.authorized = true;
				}
				return result;
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw LockStoreException.retryable("The store was closed", ex);
			}
		}

		private Throttle throttle() {
			return this.urgent ? ApiServer.this.urgentThrottle : ApiServer.this.otherThrottle;
		}

		private void awaitThrottle() throws InterruptedException {
			for (long pause = throttle().remainingNanos(); pause > 0; pause = throttle().remainingNanos()) {
				if (pause >= remainingNanos() || ApiServer.this.closed.await(pause, TimeUnit.NANOSECONDS)) {
					throw LockStoreException
						.retryable("The Kubernetes API server is throttling requests, and has asked "
								+ "for a pause (Retry-After) that ends in " + TimeUnit.NANOSECONDS.toMillis(pause)
								+ "ms");
				}
			}
		}

		/** The timeout of a request would not cover the body of its response. */
		private HttpResponse<String> exchange(HttpRequest request) throws InterruptedException {
			if (remainingNanos() <= 0) {
				throw timedOut();
			}
			CompletableFuture<HttpResponse<String>> sent = ApiServer.this.client.sendAsync(request,
					BodyHandlers.ofString(StandardCharsets.UTF_8));
			try {
				return sent.get(remainingNanos(), TimeUnit.NANOSECONDS);
			}
			catch (ExecutionException ex) {
				throw failure((ex.getCause() != null) ? ex.getCause() : ex);
			}
			catch (TimeoutException ex) {
				throw timedOut();
			}
			finally {
				if (!sent.isDone()) {
					sent.cancel(true);
				}
			}
		}

		private LockStoreException timedOut() {
			return LockStoreException.retryable(
					"The Kubernetes API server did not respond within " + ApiServer.this.timeout.toMillis() + "ms",
					new TimeoutException());
		}

		private long remainingNanos() {
			return this.deadline - ApiServer.this.clock.nanos();
		}

	}

}
