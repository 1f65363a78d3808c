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

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Accesses the keys in Consul directly, bypassing the store.
 *
 * @param url the address of an agent
 */
public record ConsulKeys(String url) {

	private static final HttpClient CLIENT = HttpClient.newHttpClient();

	private static final Pattern TEXT = Pattern.compile("\"([^\"]*)\"");

	/** Returns all keys that start with a prefix. */
	public Set<String> of(String prefix) {
		return TEXT.matcher(call("GET", "/v1/kv/" + prefix + "?keys&consistent", "").body())
			.results()
			.map((text) -> text.group(1))
			.collect(Collectors.toSet());
	}

	/** Deletes all keys that start with a prefix. */
	public void delete(String prefix) {
		call("DELETE", "/v1/kv/" + prefix + "?recurse", "");
	}

	/** Sends a request with a body, which may be empty. */
	public HttpResponse<String> call(String method, String path, String body) {
		HttpRequest request = HttpRequest.newBuilder(URI.create(this.url + path))
			.method(method, HttpRequest.BodyPublishers.ofString(body))
			.build();
		try {
			return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

}
