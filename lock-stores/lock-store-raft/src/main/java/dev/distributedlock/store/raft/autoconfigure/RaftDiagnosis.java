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
package dev.distributedlock.store.raft.autoconfigure;

import java.util.List;

import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;

/**
 * Describes why the instances cannot store their locks.
 */
final class RaftDiagnosis {

	private RaftDiagnosis() {
	}

	static StoreStartupException unavailable(String target, Throwable failure) {
		String head = "Cannot use the instances of this application as the store for distributed locks (this is "
				+ target + ")." + System.lineSeparator();
		if (StoreProbe.isPermanent(failure)) {
			return new StoreStartupException(head + failure.getMessage(),
					"Fix the problem described above. The settings are under 'distributed-lock.raft'.", failure);
		}
		return new StoreStartupException(head + "Tried to write an entry, which a majority must confirm: " + failure
			.getMessage(), "Start the other instances, and check that they can be reached at the addresses in "
					+ "'distributed-lock.raft.peers' and have certificates that all of them trust. To start without "
					+ "a majority, set 'distributed-lock.raft.fail-fast' to false: the store is reported as down, "
					+ "and locks work as soon as enough others have started.",
				failure);
	}

	static StoreStartupException unconfigured(List<String> missing) {
		return new StoreStartupException(
				"The instances of this application are the store for distributed locks, but these properties are "
						+ "not set: " + String.join(", ", missing) + ".",
				"Set 'distributed-lock.raft.peers' to all instances, as in 'n1=host1:9870, n2=host2:9870, "
						+ "n3=host3:9870', 'distributed-lock.raft.id' to the name of this one, as in 'n1', and "
						+ "'distributed-lock.raft.storage-dir' to a directory that survives restarts.",
				null);
	}

}
