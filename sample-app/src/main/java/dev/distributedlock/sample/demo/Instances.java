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

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import dev.distributedlock.sample.ShopProperties;

import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/**
 * This instance and the reachable instances listed in {@code shop.instances}, called over
 * HTTP.
 */
@Component
final class Instances {

	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

	private final HttpClient client = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.connectTimeout(Duration.ofSeconds(5))
		.build();

	private final Environment environment;

	private final ShopProperties properties;

	Instances(Environment environment, ShopProperties properties) {
		this.environment = environment;
		this.properties = properties;
	}

	/** Returns this instance, followed by the others. */
	List<URI> all() {
		return Stream.concat(Stream.of(self()), others().stream()).toList();
	}

	List<URI> others() {
		return this.properties.instances()
			.stream()
			.distinct()
			.filter((instance) -> !instance.equals(self()) && responds(instance))
			.toList();
	}

	/** Sends a request. The result never completes exceptionally. */
	CompletableFuture<Reply> post(URI uri, String... headers) {
		HttpRequest.Builder request = HttpRequest.newBuilder(uri)
			.timeout(RESPONSE_TIMEOUT)
			.POST(BodyPublishers.noBody());
		if (headers.length > 0) {
			request.headers(headers);
		}
		long start = System.nanoTime();
		return this.client.sendAsync(request.build(), BodyHandlers.ofString()).handle((response, failure) -> {
			Duration took = Duration.ofNanos(System.nanoTime() - start);
			return (response != null) ? Reply.of(response, took) : Reply.missing(uri, failure, took);
		});
	}

	URI self() {
		return URI.create("http://127.0.0.1:" + this.environment.getRequiredProperty("local.server.port"));
	}

	private boolean responds(URI instance) {
		HttpRequest request = HttpRequest.newBuilder(instance.resolve("/api/products")).build();
		try {
			return this.client.sendAsync(request, BodyHandlers.discarding())
				.get(10, TimeUnit.SECONDS)
				.statusCode() == HttpStatus.OK.value();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		catch (ExecutionException | TimeoutException ex) {
			return false;
		}
	}

}
