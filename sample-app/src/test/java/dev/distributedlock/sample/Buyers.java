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
package dev.distributedlock.sample;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.testsupport.RedisServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Clients of the shop, over HTTP. */
final class Buyers {

	private static final JsonMapper json = JsonMapper.builder().build();

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final List<URI> instances;

	Buyers(List<URI> instances) {
		this.instances = instances;
	}

	/** Sends many concurrent purchases, round-robin across the instances. */
	List<Integer> buyAtOnce(int count, String path) {
		return startBuying(count, path).stream().map((answer) -> answer.join().statusCode()).toList();
	}

	List<CompletableFuture<HttpResponse<String>>> startBuying(int count, String path) {
		return IntStream.range(0, count)
			.mapToObj((buyer) -> post(this.instances.get(buyer % this.instances.size()), path, ""))
			.toList();
	}

	CompletableFuture<HttpResponse<String>> post(URI instance, String path, String body) {
		return this.client.sendAsync(request(instance, path).header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body))
			.build(), BodyHandlers.ofString());
	}

	/** Sends a purchase with a key that identifies the order. */
	CompletableFuture<HttpResponse<String>> buyOnce(URI instance, String path, UUID order) {
		return this.client.sendAsync(request(instance, path).header("Idempotency-Key", order.toString())
			.POST(BodyPublishers.noBody())
			.build(), BodyHandlers.ofString());
	}

	String delete(URI instance, String path) {
		return this.client.sendAsync(request(instance, path).DELETE().build(), BodyHandlers.ofString()).join().body();
	}

	JsonNode get(URI instance, String path) {
		return json.readTree(text(instance, path));
	}

	String text(URI instance, String path) {
		HttpResponse<String> answer = this.client
			.sendAsync(request(instance, path).GET().build(), BodyHandlers.ofString())
			.join();
		if (answer.statusCode() != 200) {
			throw new IllegalStateException(answer + ": " + answer.body());
		}
		return answer.body();
	}

	static JsonNode read(HttpResponse<String> answer) {
		return json.readTree(answer.body());
	}

	static int freePort() {
		return RedisServer.freePort();
	}

	private static HttpRequest.Builder request(URI instance, String path) {
		return HttpRequest.newBuilder(instance.resolve(path)).timeout(Duration.ofMinutes(5));
	}

}
