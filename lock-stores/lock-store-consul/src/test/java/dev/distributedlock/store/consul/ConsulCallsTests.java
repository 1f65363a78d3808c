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
package dev.distributedlock.store.consul;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_SELF;
import static org.mockito.Mockito.mock;

/**
 * Tests how {@link ConsulCalls} shares its connections. Time is counted in round trips,
 * each of which answers all requests that are in flight.
 */
class ConsulCallsTests {

	private static final int CONNECTIONS = 16;

	private final List<CompletableFuture<HttpResponse<String>>> inFlight = new ArrayList<>();

	private final HttpResponse<String> response = mock();

	private boolean broken;

	private ConsulCalls calls;

	@BeforeEach
	void open() {
		given(this.response.statusCode()).willReturn(200);
		given(this.response.headers())
			.willReturn(HttpHeaders.of(Map.of("X-Consul-Index", List.of("1")), (name, value) -> true));
		HttpClient client = mock();
		given(client.sendAsync(any(), any())).willAnswer((call) -> {
			if (this.broken) {
				throw new IllegalStateException("The client has stopped");
			}
			CompletableFuture<HttpResponse<String>> request = new CompletableFuture<>();
			this.inFlight.add(request);
			return request;
		});
		HttpClient.Builder http = mock(RETURNS_SELF);
		given(http.build()).willReturn(client);
		this.calls = new ConsulCalls(URI.create("http://localhost:8500"), "", http, Duration.ofHours(1));
	}

	@AfterEach
	void close() {
		while (!this.inFlight.isEmpty()) {
			roundTrip();
		}
		this.calls.close();
	}

	/**
	 * After a stall, the 16 batches of 1 000 locks have stale versions. Each needs a
	 * write and a read within one command timeout, or it stays stale.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 0, 200 })
	void rejectedRenewalsOfAThousandLocksAreReadWithinFewRoundTrips(int waitingCommands) {
		CompletableFuture<?> commands = times(waitingCommands, this::command);
		CompletableFuture<?> batches = times(16, () -> renewal().thenCompose((rejected) -> renewal()));
		assertThat(roundTripsOf(batches)).isLessThanOrEqualTo(5);
		assertThat(roundTripsOf(commands)).isLessThan(15);
	}

	@Test
	void renewalDoesNotWaitForCommands() {
		CompletableFuture<?> commands = times(100, this::command);
		assertThat(roundTripsOf(times(2, this::renewal))).isOne();
		assertThat(commands).isNotDone();
	}

	@Test
	void commandDoesNotWaitForRenewals() {
		CompletableFuture<?> renewals = times(100, this::renewal);
		assertThat(roundTripsOf(times(8, this::command))).isOne();
		assertThat(renewals).isNotDone();
	}

	@Test
	void requestThatEndsWhileItWaitsIsNotSentAndCostsNoConnection() {
		CompletableFuture<?> sent = times(14, this::command);
		for (int i = 0; i < 100; i++) {
			command().toCompletableFuture().cancel(false);
		}
		assertThat(roundTripsOf(sent)).isOne();
		assertThat(roundTripsOf(times(14, this::command))).isOne();
	}

	@Test
	void requestsThatFailImmediatelyDoNotOverflowTheStack() {
		CompletableFuture<?> commands = times(3_000, this::command);
		this.broken = true;
		roundTrip();
		assertThat(commands).isCompletedExceptionally();
		this.broken = false;
		assertThat(roundTripsOf(times(14, this::command))).isOne();
	}

	private CompletionStage<?> command() {
		return this.calls.send("/v1/txn", "[]");
	}

	private CompletionStage<?> renewal() {
		return this.calls.sendRenewals("/v1/txn", "[]");
	}

	private static CompletableFuture<?> times(int count, Supplier<CompletionStage<?>> call) {
		return CompletableFuture.allOf(Stream.generate(call)
			.limit(count)
			.map(CompletionStage::toCompletableFuture)
			.toArray(CompletableFuture<?>[]::new));
	}

	private int roundTripsOf(CompletableFuture<?> result) {
		int count = 0;
		while (!result.isDone()) {
			roundTrip();
			count++;
		}
		assertThat(result).isCompleted();
		return count;
	}

	private void roundTrip() {
		List<CompletableFuture<HttpResponse<String>>> requests = List.copyOf(this.inFlight);
		this.inFlight.clear();
		assertThat(requests).hasSizeBetween(1, CONNECTIONS);
		requests.forEach((request) -> request.complete(this.response));
	}

}
