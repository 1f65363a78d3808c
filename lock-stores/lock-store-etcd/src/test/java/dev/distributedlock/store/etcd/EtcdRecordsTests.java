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
package dev.distributedlock.store.etcd;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests the options of reads, which make no difference on a single server. A member that
 * has lost its leader answers a serializable read with a stale value.
 */
class EtcdRecordsTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	/** The requests that the client has built. */
	private final List<String> requests = new CopyOnWriteArrayList<>();

	@Test
	void noReadIsSerializable() {
		try (Client client = Client.builder().endpoints("http://127.0.0.1:1").interceptor(new Recorder()).build()) {
			EtcdRecords records = new EtcdRecords(client, "shop");
			Swap swap = new Swap(KEY, Stored.NONE, "value");
			records.read(KEY);
			records.swap(swap);
			records.swapAll(List.of(swap));
			records.visit(new Visit(KEY, Map.of(), Set.of(), 1));
			records.list("", 10);
			records.listAfter("", 10);
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.requests.size() >= 6);
			assertThat(this.requests)
				.allSatisfy((sent) -> assertThat(sent).contains("shop").doesNotContain("serializable"));
		}
	}

	/** Otherwise, the watch would stay on a member that no longer gets any changes. */
	@Test
	void watchRequiresALeader() {
		Client client = mock(RETURNS_DEEP_STUBS);
		new EtcdRecords(client, "shop").watch(KEY, (stored) -> {
		}).close();
		ArgumentCaptor<WatchOption> options = ArgumentCaptor.captor();
		then(client.getWatchClient()).should().watch(any(), options.capture(), any(Watch.Listener.class));
		assertThat(options.getValue().withRequireLeader()).isTrue();
	}

	private final class Recorder implements ClientInterceptor {

		@Override
		public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
			return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
				@Override
				public void sendMessage(Q request) {
					EtcdRecordsTests.this.requests.add(request.toString());
					super.sendMessage(request);
				}
			};
		}

	}

}
