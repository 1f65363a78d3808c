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
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.LogLockStoreContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs the store contract tests on three peers with their logs on disk. All tests share
 * them, and locks that a test leaves behind are revoked afterward.
 */
class RaftLockStoreIntegrationTests extends LogLockStoreContract {

	private static final RaftPeers PEERS = RaftPeers.create(3);

	private static final List<RaftLockStore> INSTANCES = new ArrayList<>();

	@BeforeAll
	static void start() {
		for (int i = 0; i < 3; i++) {
			INSTANCES.add(open(i));
		}
	}

	/** A pause of this JVM, in which all peers are, must not trigger an election. */
	private static RaftLockStore open(int number) {
		return new RaftLockStore(PEERS.options(number).electionTimeout(Duration.ofSeconds(5)).build());
	}

	@AfterAll
	static void stop() {
		INSTANCES.forEach(RaftLockStore::close);
		INSTANCES.clear();
	}

	@AfterEach
	void cleanUp() {
		revokeWhatIsLeft();
	}

	/** {@inheritDoc} It comes back on its disk, as after a restart. */
	@Test
	@Override
	public void leaseLastsAlthoughItsInstanceHasGone() {
		super.leaseLastsAlthoughItsInstanceHasGone();
		// Closing waits for 5 s at most, and a peer that ends later still has its port.
		eventually("its return").ignoreExceptionsInstanceOf(LockStoreException.class).until(() -> {
			INSTANCES.get(0).close();
			INSTANCES.set(0, open(0));
			return !await(store().probe()).isEmpty();
		});
	}

	@Override
	protected LockStore witness() {
		return INSTANCES.get(2);
	}

	@Override
	public LockStore store() {
		return INSTANCES.get(0);
	}

	@Override
	public LockStore otherInstance() {
		return INSTANCES.get(1);
	}

	/** {@inheritDoc} Three logs on one disk take their time. */
	@Override
	public Duration shortLease() {
		return Duration.ofSeconds(1);
	}

	/** {@inheritDoc} One peer of three is no majority. */
	@Override
	public LockStore unreachable() {
		return new RaftLockStore(RaftPeers.create(3).options(0).responseTimeout(Duration.ofSeconds(2)).build());
	}

}
