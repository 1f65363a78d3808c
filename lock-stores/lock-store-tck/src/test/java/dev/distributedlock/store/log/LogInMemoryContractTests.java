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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.time.InstantSource;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.InMemoryReplicatedLog;
import dev.distributedlock.store.tck.LogLockStoreContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * The contract on a log in memory of three partitions.
 */
@Tag("merge")
class LogInMemoryContractTests extends LogLockStoreContract {

	private final InMemoryReplicatedLog log = new InMemoryReplicatedLog(3, InstantSource.system());

	private final InMemoryReplicatedLog silent = new InMemoryReplicatedLog(3, InstantSource.system());

	private final LogLockStore first = new LogLockStore("log", this.log.instance(), Duration.ofSeconds(15));

	private final LogLockStore second = new LogLockStore("log", this.log.instance(), Duration.ofSeconds(15));

	private final LogLockStore third = new LogLockStore("log", this.log.instance(), Duration.ofSeconds(15));

	@AfterEach
	void close() {
		this.third.close();
		this.first.close();
		this.second.close();
		this.log.close();
		this.silent.close();
	}

	@Override
	public LockStore store() {
		return this.first;
	}

	@Override
	public LockStore otherInstance() {
		return this.second;
	}

	@Override
	protected LockStore witness() {
		return this.third;
	}

	@Override
	public LockStore unreachable() {
		this.silent.setSilent(true);
		return new LogLockStore("log", this.silent.instance(), Duration.ofMillis(500));
	}

}
