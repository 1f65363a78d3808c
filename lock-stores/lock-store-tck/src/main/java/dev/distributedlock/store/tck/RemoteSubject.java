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
package dev.distributedlock.store.tck;

import java.time.Duration;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;

/**
 * A lock store under test that an instance can also reach over a slow or failing network.
 */
public interface RemoteSubject extends StoreSubject {

	/**
	 * Opens another lock store on the same data, behind a network that the test controls.
	 * Override it for every client that connects over a network. The default only delays
	 * and fails the commands of {@link #otherInstance()}, so it sees neither the round
	 * trips within a command nor the store's own polls.
	 * @return the connection
	 */
	default RemoteStore openRemoteStore() {
		SimulatedNetwork network = new SimulatedNetwork(otherInstance());
		return new RemoteStore(network, network, () -> {
		});
	}

	/**
	 * Starts an instance, and takes its first lock, for which a client has to connect.
	 * @param store its lock store
	 * @param instance its name
	 * @return the registry, which the test closes
	 */
	default DefaultLockRegistry connect(LockStore store, String instance) {
		DefaultLockRegistry registry = DefaultLockRegistry.builder(store)
			.instance(instance)
			// Closing may wait this long, to repeat the release of a late grant.
			.commandTimeout(Duration.ofSeconds(3))
			.build();
		registry.acquire(request(newKey())).close();
		return registry;
	}

	/**
	 * Returns a request whose lease and wait time outlast a test.
	 * @param key the lock
	 * @return the request
	 */
	default LockRequest request(LockKey key) {
		return new LockRequest("tck", key, LockRequest.of("tck").leaseTime(LONG).waitTime(awaitTimeout()).options());
	}

}
