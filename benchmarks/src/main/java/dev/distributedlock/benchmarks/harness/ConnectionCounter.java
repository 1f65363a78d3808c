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

package dev.distributedlock.benchmarks.harness;

import java.nio.channels.Channel;
import java.util.HashSet;
import java.util.Set;

/**
 * Counts the connections of a proxy's clients, and their requests. It knows no protocol:
 * a request is all that a client sends on a connection until the server sends something.
 */
public final class ConnectionCounter {

	private final Set<Channel> clients = new HashSet<>();

	private final Set<Channel> awaitingResponse = new HashSet<>();

	private long opened;

	private long peak;

	private long requests;

	synchronized void accepted(Channel client) {
		removeClosed();
		this.clients.add(client);
		this.opened++;
		this.peak = Math.max(this.peak, this.clients.size());
	}

	synchronized void received(Channel from, Channel to) {
		if (!this.clients.contains(from)) {
			this.awaitingResponse.remove(to);
		}
		else if (this.awaitingResponse.add(from)) {
			this.requests++;
		}
	}

	synchronized Connections count() {
		removeClosed();
		return new Connections(this.clients.size(), this.peak, this.opened, this.requests);
	}

	private void removeClosed() {
		this.clients.removeIf((client) -> !client.isOpen());
		this.awaitingResponse.retainAll(this.clients);
	}

	/**
	 * The connections since a proxy has started.
	 *
	 * @param open how many are open now
	 * @param peak how many were open at the same time, at most
	 * @param opened how many have been opened
	 * @param requests how many requests were sent on them
	 */
	public record Connections(long open, long peak, long opened, long requests) {

	}

}
