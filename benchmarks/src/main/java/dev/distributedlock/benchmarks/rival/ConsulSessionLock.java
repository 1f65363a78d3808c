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
package dev.distributedlock.benchmarks.rival;

import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import dev.distributedlock.benchmarks.harness.Rival.Hold;
import dev.distributedlock.benchmarks.harness.Rival.Lock;

/**
 * Consul's native lock. Its owner is a session, so each caller needs one. Sessions are
 * reused and never renewed, which is the best case: an uncontended lock takes one request
 * to acquire and one to release. Waiters use blocking queries.
 */
public final class ConsulSessionLock implements Lock {

	private final Queue<String> unusedSessions = new ConcurrentLinkedQueue<>();

	private final ConsulClient client;

	public ConsulSessionLock(ConsulClient client) {
		this.client = client;
	}

	@Override
	public Hold acquire(String key) {
		String session = Objects.requireNonNullElseGet(this.unusedSessions.poll(), this::createSession);
		String path = "kv/locks/" + key;
		while (!this.client.send("PUT", path + "?acquire=" + session).body().contains("true")) {
			awaitRelease(path);
		}
		return () -> {
			this.client.send("DELETE", path);
			this.unusedSessions.add(session);
		};
	}

	private String createSession() {
		// The response is {"ID":"..."}.
		return this.client.send("PUT", "session/create").body().split("\"", -1)[3];
	}

	private void awaitRelease(String path) {
		HttpResponse<String> entry = this.client.send("GET", path);
		while (entry.statusCode() != HttpURLConnection.HTTP_NOT_FOUND) {
			String index = entry.headers().firstValue("X-Consul-Index").orElseThrow();
			entry = this.client.send("GET", path + "?index=" + index);
		}
	}

}
