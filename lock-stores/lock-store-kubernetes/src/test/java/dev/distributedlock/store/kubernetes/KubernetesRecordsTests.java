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
package dev.distributedlock.store.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.kubernetes.ApiServer.Call;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests the options of reads, which make no difference on an idle API server.
 */
class KubernetesRecordsTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	/** With a resourceVersion, the API server may respond from its cache. */
	@Test
	void readsAreLinearizable() {
		List<String> reads = new ArrayList<>();
		Call call = mock();
		given(call.send(any(), any(), any())).willAnswer((request) -> {
			if (request.getArgument(0).equals("GET")) {
				reads.add(request.getArgument(1));
			}
			ApiResponse response = mock();
			given(response.is(ApiResponse.NOT_FOUND)).willReturn(true);
			return response;
		});
		ApiServer server = mock();
		given(server.call(anyBoolean(), any())).willAnswer(
				(request) -> CompletableFuture.completedStage(request.<Function<Call, ?>>getArgument(1).apply(call)));
		Leases leases = new Leases("shop", "locks");
		KubernetesRecords records = new KubernetesRecords(server, leases);
		records.read(KEY);
		records.swap(new Swap(KEY, new Stored(7, "seen", "uid 1"), null));
		assertThat(reads).hasSize(2)
			.allSatisfy((path) -> assertThat(path).endsWith(leases.name(KEY)).doesNotContain("?"));
	}

}
