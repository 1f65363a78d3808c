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
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.raft.RaftLockStoreOptions.Tls;
import dev.distributedlock.testsupport.TlsMaterial;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests clients that are not application instances but can reach an instance's port.
 */
class StrangersIntegrationTests {

	private final RaftPeers peers = RaftPeers.create(2);

	@Test
	void otherClientCannotDiscoverThePeers() throws Exception {
		try (RaftLockStore first = this.peers.open(0); RaftLockStore second = this.peers.open(1)) {
			serve(first, second);
			RaftPeer known = this.peers.options(0).build().group().group().getPeers().iterator().next();
			RaftGroup guessed = RaftGroup.valueOf(RaftGroupId.randomId(), known);
			try (RaftClient stranger = client(this.peers.options(0).build(), guessed)) {
				assertThatThrownBy(() -> stranger.getGroupManagementApi(known.getId()).list())
					.hasStackTraceContaining("Remote administration of the Raft group is not allowed");
				assertThatThrownBy(() -> stranger.io().send(Message.valueOf("hello")))
					.hasStackTraceContaining("not found")
					.hasMessageNotContaining(this.peers.addresses().get(1).replaceFirst(".*:", ""));
			}
			serve(first, second);
		}
	}

	@Test
	void certificateOfAnotherApplicationIsRejected(@TempDir Path folder) throws Exception {
		TlsMaterial shop = TlsMaterial.shared();
		TlsMaterial newsletter = TlsMaterial.create(folder, "dns:newsletter");
		Tls own = RaftPeers.tls(shop, shop, newsletter);
		try (RaftLockStore first = new RaftLockStore(this.peers.options(0).tls(own).build());
				RaftLockStore second = new RaftLockStore(this.peers.options(1).tls(own).build())) {
			serve(first, second);
			assertThatThrownBy(() -> append(RaftPeers.tls(newsletter, shop)))
				.hasStackTraceContaining("does not match any peer host");
			assertThat(append(own).isSuccess()).as("the same program with the certificate of a peer").isTrue();
			serve(first, second);
		}
	}

	/** Appends an entry as somebody who knows all peers. */
	private RaftClientReply append(Tls tls) throws Exception {
		RaftLockStoreOptions options = this.peers.options(0).tls(tls).build();
		try (RaftClient client = client(options, options.group().group())) {
			return client.io().send(Message.valueOf("hello"));
		}
	}

	private static RaftClient client(RaftLockStoreOptions options, RaftGroup group) {
		return RaftClient.newBuilder()
			.setRaftGroup(group)
			.setProperties(new RaftProperties())
			.setParameters(new RatisSettings(options).security())
			.setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(20,
					TimeDuration.valueOf(100, TimeUnit.MILLISECONDS)))
			.build();
	}

	private static void serve(RaftLockStore... instances) throws Exception {
		for (RaftLockStore each : List.of(instances)) {
			assertThat(each.probe().toCompletableFuture()).succeedsWithin(Duration.ofSeconds(30));
		}
	}

}
