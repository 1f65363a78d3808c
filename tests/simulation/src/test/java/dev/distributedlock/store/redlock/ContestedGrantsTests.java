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
package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.engine.Workload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances race for locks, as they do for a job, so that many grants have a bare
 * majority. Then a minority of the servers fails.
 */
class ContestedGrantsTests {

	private static final long MS = VirtualTime.MS;

	private static final Duration LEASE = Duration.ofSeconds(9);

	private final VirtualTime time = new VirtualTime(1);

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final List<LockLease> held = new ArrayList<>();

	private SimulatedQuorum quorum;

	@ParameterizedTest
	@CsvSource({ "3, 0", "3, 60000", "5, 0", "5, 60000" })
	void holdersKeepTheirLocks(int servers, long downMillis) {
		start(servers, 3);
		race(50, LockOptions.builder().waitTime(Duration.ZERO).build());
		failMinority(downMillis);
		pass(30_000);
		assertThat(this.held).hasSize(50).allMatch(LockLease::isValid);
	}

	/** Each attempt of a waiter occupies the very server whose vote the holder needs. */
	@ParameterizedTest
	@CsvSource({ "3, 0", "3, 60000", "5, 60000" })
	void holdersKeepTheirLocksWhileManyInstancesPoll(int servers, long downMillis) {
		start(servers, 30);
		this.nodes.forEach((node) -> node.distance(40 * MS));
		race(6, LockOptions.builder().waitTime(Duration.ofMinutes(1)).build());
		failMinority(downMillis);
		pass(12_000);
		assertThat(this.held).hasSize(6).allMatch(LockLease::isValid);
	}

	/** Before the first renewal, nothing has replaced the missing votes. */
	@ParameterizedTest
	@CsvSource({ "0, 0", "60000, 0", "0, 5", "60000, 5" })
	void holdersThatFinishFirstAreNotToldOfALoss(long downMillis, long leastSeconds) {
		start(3, 3);
		race(50, LockOptions.builder().waitTime(Duration.ZERO).holdAtLeast(Duration.ofSeconds(leastSeconds)).build());
		failMinority(downMillis);
		List<CompletableFuture<?>> releases = new ArrayList<>();
		this.held.forEach((lease) -> releases.add(lease.closeAsync().toCompletableFuture()));
		pass(500);
		assertThat(releases).hasSize(50).allSatisfy((release) -> assertThat(release).isCompleted());
		pass(5_500);
		assertThat(this.nodes).allMatch(SimulatedNode::isIdle);
	}

	private void start(int servers, int instances) {
		this.quorum = new SimulatedQuorum(this.time, servers);
		HistoryChecks checks = new HistoryChecks(this.time, this.quorum, /* errors= */ false);
		for (int i = 0; i < instances; i++) {
			this.nodes
				.add(new SimulatedNode(this.time, this.quorum, checks, i, new Workload(List.of(), List.of(), 1, 1)));
		}
	}

	private void race(int locks, LockOptions options) {
		for (int i = 0; i < locks; i++) {
			LockRequest request = new LockRequest("job", LockKey.of("job", i), options).leaseTime(LEASE);
			for (SimulatedNode node : this.nodes) {
				var ignored = node.acquire(request).thenAccept(this.held::add);
			}
		}
		pass(1_000);
	}

	private void failMinority(long millis) {
		this.quorum.servers.subList(0, this.quorum.servers.size() / 2)
			.forEach((server) -> server.restart(millis * MS, /* withData= */ false));
	}

	private void pass(long millis) {
		long end = this.time.now() + millis * MS;
		boolean goesOn = true;
		while (goesOn) {
			goesOn = this.time.step(end);
		}
	}

}
