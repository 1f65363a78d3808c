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
package dev.distributedlock.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

import lombok.SneakyThrows;

import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Runs the code of a test in a controller, through a real HTTP request. */
@RestController
class Requests {

	private final Map<UUID, Callable<?>> handlers = new ConcurrentHashMap<>();

	private final Map<UUID, Throwable> failures = new ConcurrentHashMap<>();

	private final Environment environment;

	Requests(Environment environment) {
		this.environment = environment;
	}

	void run(Runnable handler) {
		get(Executors.callable(handler, ""));
	}

	/** Returns the body of the response, or throws what the handler has thrown. */
	@SneakyThrows
	String get(Callable<?> handler) {
		UUID id = UUID.randomUUID();
		this.handlers.put(id, handler);
		URI uri = URI.create("http://127.0.0.1:" + this.environment.getProperty("local.server.port") + "/" + id);
		try (InputStream body = uri.toURL().openStream()) {
			return new String(body.readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw this.failures.getOrDefault(id, ex);
		}
	}

	@GetMapping("/{id}")
	Object handle(@PathVariable UUID id) throws Exception {
		try {
			return this.handlers.remove(id).call();
		}
		catch (Exception | AssertionError ex) {
			this.failures.put(id, ex);
			throw ex;
		}
	}

}
