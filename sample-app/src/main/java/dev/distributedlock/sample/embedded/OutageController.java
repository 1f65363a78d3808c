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
package dev.distributedlock.sample.embedded;

import java.io.IOException;
import java.time.Duration;

import dev.distributedlock.sample.RejectedException;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> Stops the embedded lock server for three seconds. Responds
 * when the outage is over.
 */
@RestController
final class OutageController {

	private static final Duration OUTAGE = Duration.ofSeconds(3);

	private final ObjectProvider<EmbeddedServer> servers;

	OutageController(ObjectProvider<EmbeddedServer> servers) {
		this.servers = servers;
	}

	@PostMapping("/api/store/outages")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void outage() throws IOException, InterruptedException {
		EmbeddedServer own = this.servers.getIfUnique();
		if (own == null) {
			throw new RejectedException(HttpStatus.CONFLICT, "Not possible now",
					"The locks are not in a single server that the shop starts itself. Stop the store manually");
		}
		own.stopFor(OUTAGE);
	}

}
