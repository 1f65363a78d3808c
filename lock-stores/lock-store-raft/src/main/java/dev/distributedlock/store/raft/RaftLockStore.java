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
package dev.distributedlock.store.raft;

import java.time.Duration;

import dev.distributedlock.store.log.LogLockStore;

/**
 * A lock store backed by Raft. This instance is one of the peers that store the locks,
 * from the creation of the store until it is closed.
 */
public final class RaftLockStore extends LogLockStore {

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "raft";

	/**
	 * Creates a store. Returns immediately; the other peers need not be available yet.
	 * @param options the options
	 */
	public RaftLockStore(RaftLockStoreOptions options) {
		this(new RaftLog(options), options.responseTimeout());
	}

	RaftLockStore(RaftLog log, Duration responseTimeout) {
		super(NAME, log, responseTimeout);
	}

}
