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
package dev.distributedlock.store.cassandra;

import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.PausedHolder;

/**
 * A process that holds a lock in Cassandra.
 */
final class CassandraHolderProcess {

	private static final LockRequest REQUEST = PausedHolder.request(Duration.ofSeconds(3));

	private CassandraHolderProcess() {
	}

	public static void main(String[] arguments) throws InterruptedException {
		PausedHolder.hold(new CassandraLockStore(Sessions.connect(List.of(arguments), Sessions.KEYSPACE)), REQUEST);
	}

}
