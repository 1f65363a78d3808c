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

import dev.distributedlock.sample.RejectedException;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> Pauses or kills another instance while it holds a product's
 * lock, and returns that instance's eventual response.
 */
@RestController
final class AccidentController {

	private static final String SERVES_DATABASE = "select client_addr is null from information_schema.sessions "
			+ "where session_id = session_id()";

	private final Instances instances;

	private final JdbcClient database;

	AccidentController(Instances instances, JdbcClient database) {
		this.instances = instances;
		this.database = database;
	}

	@PostMapping(path = "/api/products/{sku}/accidents", produces = MediaType.APPLICATION_JSON_VALUE)
	String accident(@PathVariable String sku, @RequestParam Accident kind) {
		URI other = this.instances.others()
			.stream()
			.findFirst()
			.orElseThrow(() -> rejected("This requires a second instance. Start one with SERVER_PORT=8081"));
		if (!this.database.sql(SERVES_DATABASE).query(Boolean.class).single()) {
			throw rejected(
					"The database runs in the instance that was started first. Use the page of that one: " + other);
		}
		return this.instances.post(other.resolve("/api/products/" + sku + "/purchases?holdFor=1s&accident=" + kind))
			.handle((response, failure) -> (response != null) ? response.body()
					: "{\"detail\": \"" + other + " has ended\"}")
			.join();
	}

	private static RejectedException rejected(String detail) {
		return new RejectedException(HttpStatus.CONFLICT, "Not possible now", detail);
	}

}
