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
package dev.distributedlock.store.redis.autoconfigure;

import java.util.List;

import dev.distributedlock.store.redis.ManagedStore;

/**
 * The client that is created only for locks, with its store. The bean has this type
 * instead of the client's, so that the client is never injected into other beans.
 */
final class LockRedisClient implements AutoCloseable {

	private final ManagedStore managedStore;

	private final String target;

	private final Origin origin;

	/**
	 * Creates an instance.
	 * @param managedStore the store, which owns the client
	 * @param target describes the servers for messages, without secrets
	 * @param origin where its settings come from
	 */
	LockRedisClient(ManagedStore managedStore, String target, Origin origin) {
		this.managedStore = managedStore;
		this.target = target;
		this.origin = origin;
	}

	ManagedStore managedStore() {
		return this.managedStore;
	}

	String target() {
		return this.target;
	}

	Origin origin() {
		return this.origin;
	}

	/** Returns the current Redisson or Lettuce client. */
	Object client() {
		return this.managedStore.client();
	}

	@Override
	public void close() {
		this.managedStore.shutDown();
	}

	/**
	 * Where the connection settings come from.
	 *
	 * @param advice the first advice in a connection failure report, empty for
	 * {@code spring.data.redis.*}
	 * @param peers the application's clients that must reach the same server and database
	 */
	record Origin(String advice, List<ApplicationClient> peers) {
	}

}
