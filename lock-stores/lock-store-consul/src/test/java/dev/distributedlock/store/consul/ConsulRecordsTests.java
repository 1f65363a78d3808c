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
package dev.distributedlock.store.consul;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests the consistency mode of reads, which makes no difference on a single server. In
 * any other mode, a leader that was replaced returns stale values.
 */
class ConsulRecordsTests {

	private static final LockKey KEY = LockKey.of("orders");

	private static final Swap SWAP = new Swap(KEY, new Stored(7, "seen"), "next");

	private static final String READ = "/v1/kv/shop/locks/orders?consistent";

	private final List<String> paths = new ArrayList<>();

	/** Rejects the first operation of each transaction, and has no keys. */
	private final ConsulCalls calls = mock(ConsulCalls.class, (call) -> {
		String path = call.getArgument(0);
		this.paths.add(path);
		return CompletableFuture.completedStage(path.startsWith("/v1/kv/") ? new ConsulResponse(404, "", 0)
				: new ConsulResponse(409, "{\"OpIndex\":0,\"What\":\"planned by test\"}", 0));
	});

	private final ConsulRecords records = new ConsulRecords(this.calls, "shop");

	@Test
	void readIsConsistent() {
		assertThat(this.records.read(KEY)).isCompletedWithValue(Stored.NONE);
		assertThat(this.paths).containsExactly(READ);
	}

	@Test
	void readAfterARejectedWriteIsConsistent() {
		assertThat(this.records.swap(SWAP)).isCompletedWithValue(Outcome.rejected(Stored.NONE));
		assertThat(this.paths).containsExactly("/v1/txn", READ);
	}

	@Test
	void readAfterARejectedBatchIsConsistent() {
		assertThat(this.records.swapAll(List.of(SWAP)))
			.isCompletedWithValue(Map.of(KEY, Outcome.rejected(Stored.NONE)));
		assertThat(this.paths).containsExactly("/v1/txn", "/v1/txn?consistent");
	}

	@Test
	void visitThatOnlyReadsIsConsistent() {
		assertThat(this.records.visit(new Visit(KEY, Map.of(), Set.of(), 1))).isCompleted();
		assertThat(this.paths).containsExactly("/v1/txn?consistent", READ);
	}

}
