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

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A peer that uses every kind of lock.
 */
final class RaftChaosProcess {

	private RaftChaosProcess() {
	}

	/** Arguments: those of the worker, its number, the peers and their folder. */
	public static void main(String[] arguments) throws Exception {
		RaftPeers peers = new RaftPeers(List.of(arguments[3].split(",")), Path.of(arguments[4]));
		ChaosWorker.run(open(peers, Integer.parseInt(arguments[2])), arguments);
	}

	static RaftLockStore open(RaftPeers peers, int number) {
		return new RaftLockStore(peers.options(number).responseTimeout(Duration.ofSeconds(5)).build());
	}

}
