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

import java.util.List;

import dev.distributedlock.LockStoreException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link Peers}.
 */
class PeersTests {

	@Test
	void firstPeersVoteAndTheOthersFollow() {
		Peers peers = Peers.parse(List.of("a=h:1", "b=h:2", " c=[::1]:3", "d=h:4"), 3);
		assertThat(peers.group().getPeers()).filteredOn((peer) -> peer.getStartupRole() == RaftPeerRole.LISTENER)
			.extracting(RaftPeer::getAddress)
			.containsExactly("h:4");
		assertThat(peers.get("c").host()).isEqualTo("[::1]");
	}

	@Test
	void fewerPeersThanVotersAllVote() {
		assertThat(Peers.parse(List.of("a=h:1"), 3).voters()).isEqualTo(1);
	}

	@Test
	void differentPeerListsFormDifferentGroups() {
		List<String> texts = List.of("a=h:1", "b=h:2", "c=h:3", "d=h:4");
		RaftGroupId group = Peers.parse(texts, 3).groupId();
		assertThat(Peers.parse(texts, 3).groupId()).isEqualTo(group);
		assertThat(Peers.parse(texts, 4).groupId()).isNotEqualTo(group);
		assertThat(Peers.parse(texts.subList(0, 3), 3).groupId()).isNotEqualTo(group);
	}

	@ParameterizedTest
	@ValueSource(strings = { "h:1", "a=h", "a=h:0", "a=h:65536", "a b=h:1", "=h:1", "" })
	void malformedPeerIsRejectedWithAnExample(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> Peers.parse(List.of(text), 3))
			.withMessageContaining("id=host:port")
			.withMessageContaining("'" + text + "'");
	}

	@Test
	void duplicatePeersAreRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> Peers.parse(List.of("a=h:1", "a=h:2"), 3));
		assertThatIllegalArgumentException().isThrownBy(() -> Peers.parse(List.of("a=h:1", "b=h:1"), 3));
		assertThatIllegalArgumentException().isThrownBy(() -> Peers.parse(List.of(), 3));
	}

	@Test
	void instanceMustBeOneOfThePeers() {
		assertThatIllegalArgumentException().isThrownBy(() -> Peers.parse(List.of("a=h:1"), 3).get("b"))
			.withMessageContaining("'b'")
			.withMessageContaining("a=h:1");
	}

	/** The first address belongs to no machine, see RFC 5737. */
	@Test
	void idOfAnotherMachineIsRejected() {
		Peers peers = Peers.parse(List.of("a=198.51.100.1:9870", "b=127.0.0.1:9870"), 3);
		assertThatThrownBy(() -> peers.requireOwn("a")).isInstanceOfSatisfying(LockStoreException.class, (refusal) -> {
			assertThat(refusal.isRetryable()).isFalse();
			assertThat(refusal).hasMessageContaining("configured as a=198.51.100.1:9870")
				.hasMessageContaining("address of b=127.0.0.1:9870");
		});
		assertThatNoException().isThrownBy(() -> peers.requireOwn("b"));
	}

	@Test
	void peerOnAnotherMachineCannotReachTheLoopbackInterface() {
		List<String> here = List.of("a=localhost:1", "b=127.0.0.1:2", "c=[::1]:3");
		assertThatNoException().isThrownBy(() -> Peers.parse(here, 3).requireLoopback());
		Peers peers = Peers.parse(List.of("a=127.0.0.1:1", "b=198.51.100.2:2"), 3);
		assertThatThrownBy(peers::requireLoopback).isInstanceOfSatisfying(LockStoreException.class, (refusal) -> {
			assertThat(refusal.isRetryable()).isFalse();
			assertThat(refusal).hasMessageContaining("b=198.51.100.2:2")
				.hasMessageContaining("'ssl-bundle'")
				.hasMessageContaining("'bind-address'");
		});
	}

	@ParameterizedTest
	@CsvSource({ "shop-0.shop, shop-0.shop, true", "shop-0.shop, SHOP-0.shop, true", "shop-0.shop, *.shop, true",
			"shop-0.shop, shop, false", "shop-0.shop, *.hop, false", "a.b.shop, *.shop, false", "shop, *, false",
			"shop, news, false", "10.0.0.1, 10.0.0.1, true", "[::1], 0:0:0:0:0:0:0:1, true",
			"[::1], 0:0:0:0:0:0:0:2, false" })
	void certificateNamesTheHostOfAPeer(String host, String name, boolean named) {
		assertThat(Peers.parse(List.of("a=" + host + ":1"), 1).get("a").isNamed(name)).isEqualTo(named);
	}

	@Test
	void anyIdIsAcceptedBehindNat() {
		Peers peers = Peers.parse(List.of("a=198.51.100.1:9870", "b=198.51.100.2:9870"), 3);
		assertThatNoException().isThrownBy(() -> peers.requireOwn("a"));
	}

}
