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
package dev.distributedlock.store.mongodb.autoconfigure;

import java.time.Duration;

import com.mongodb.client.MongoClient;
import com.mongodb.connection.ClusterSettings;
import dev.distributedlock.autoconfigure.store.LockClient;
import org.bson.Document;

/**
 * A blocking or reactive client of the application.
 */
interface ApplicationClient {

	/** Returns the configured addresses. Does not contact a server. */
	ClusterSettings cluster();

	/** Returns a client for locks that connects to the same servers. */
	LockClient<MongoClient> forLocks();

	/** Runs a command on the primary. Blocks. */
	Document run(String database, Document command, Duration timeout);

}
