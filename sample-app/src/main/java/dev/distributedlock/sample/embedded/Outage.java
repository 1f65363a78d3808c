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
import java.util.concurrent.CancellationException;

import dev.distributedlock.sample.RejectedException;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/**
 * <strong>Demo only.</strong> Stops the embedded lock server for three seconds.
 */
@Component
public final class Outage {

	private static final Duration LENGTH = Duration.ofSeconds(3);

	private final ObjectProvider<EmbeddedServer> servers;

	Outage(ObjectProvider<EmbeddedServer> servers) {
		this.servers = servers;
	}

	/**
	 * Checks that there is a server to stop.
	 * @throws RejectedException if there is none
	 */
	public void ensurePossible() {
		server();
	}

	/**
	 * Stops the server, and returns when a new one responds.
	 * @throws RejectedException if the server was not restarted
	 */
	public void happen() {
		try {
			server().stopFor(LENGTH);
		}
		catch (IOException ex) {
			throw new RejectedException(HttpStatus.CONFLICT, "Not restarted",
					"The lock store was not restarted. " + ex.getMessage(), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("Interrupted while the lock store was stopped");
		}
	}

	private EmbeddedServer server() {
		EmbeddedServer own = this.servers.getIfUnique();
		if (own == null) {
			throw new RejectedException(HttpStatus.CONFLICT, "Not possible now",
					"The locks are not in a single server that the shop starts itself. Stop the store manually");
		}
		return own;
	}

}
