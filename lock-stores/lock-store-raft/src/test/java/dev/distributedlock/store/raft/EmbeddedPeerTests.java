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
import java.util.List;

import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer.Division;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link EmbeddedPeer}, without a server.
 */
class EmbeddedPeerTests {

	private static final Duration RECENTLY = Duration.ofSeconds(1);

	private final RaftPeer own = peer("n1");

	private final RaftPeer gone = peer("n2");

	private final RaftPeer alive = peer("n3");

	private final RaftPeer listener = peer("n4");

	/** It would not take over, and there would be no leader until the leader gives up. */
	@Test
	void unavailablePeerDoesNotSucceedTheLeader() {
		Division leader = leader(answered(this.gone, 60_000), answered(this.alive, 300), answered(this.listener, 10));
		assertThat(EmbeddedPeer.successor(leader, RECENTLY)).contains(this.alive.getId());
	}

	@Test
	void mostUpToDatePeerSucceedsALeaderThatWasPaused() {
		Division leader = leader(answered(this.gone, 5_000), answered(this.alive, 5_000));
		assertThat(EmbeddedPeer.successor(leader, RECENTLY)).contains(this.gone.getId());
	}

	private Division leader(ServerRpcProto... others) {
		LeaderInfoProto answers = LeaderInfoProto.newBuilder().addAllFollowerInfo(List.of(others)).build();
		DivisionInfo info = mock(DivisionInfo.class);
		given(info.getRoleInfoProto()).willReturn(RoleInfoProto.newBuilder().setLeaderInfo(answers).build());
		RaftConfiguration voters = mock(RaftConfiguration.class);
		given(voters.getCurrentPeers()).willReturn(List.of(this.own, this.gone, this.alive));
		List<CommitInfoProto> commits = List.of(committed(this.own, 9), committed(this.listener, 9),
				committed(this.alive, 7), committed(this.gone, 8));
		Division leader = mock(Division.class);
		given(leader.getId()).willReturn(this.own.getId());
		given(leader.getInfo()).willReturn(info);
		given(leader.getRaftConf()).willReturn(voters);
		given(leader.getCommitInfos()).willReturn(commits);
		return leader;
	}

	private static RaftPeer peer(String id) {
		return RaftPeer.newBuilder().setId(id).setAddress("localhost:9870").build();
	}

	private static ServerRpcProto answered(RaftPeer peer, long millisAgo) {
		return ServerRpcProto.newBuilder().setId(peer.getRaftPeerProto()).setLastRpcElapsedTimeMs(millisAgo).build();
	}

	private static CommitInfoProto committed(RaftPeer peer, long index) {
		return CommitInfoProto.newBuilder().setServer(peer.getRaftPeerProto()).setCommitIndex(index).build();
	}

}
