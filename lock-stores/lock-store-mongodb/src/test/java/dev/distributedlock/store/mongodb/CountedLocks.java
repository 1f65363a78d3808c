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
package dev.distributedlock.store.mongodb;

import java.util.Map;
import java.util.concurrent.CompletionStage;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.distributedlock.store.DelegatingLockStore;

/**
 * A store with its own client, whose probe counts the locks that are held or waited for.
 */
final class CountedLocks extends DelegatingLockStore {

	private final MongoClient client;

	CountedLocks(String url) {
		this(MongoClients.create(url));
	}

	private CountedLocks(MongoClient client) {
		super(new MongoLockStore(client.getDatabase("chaos")));
		this.client = client;
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return list(null, 100).thenApply((locks) -> Map.of("locks", locks.size()));
	}

	@Override
	public void close() {
		super.close();
		this.client.close();
	}

}
