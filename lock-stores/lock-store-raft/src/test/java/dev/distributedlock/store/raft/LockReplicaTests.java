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

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LockReplica}, without a server.
 */
class LockReplicaTests {

	private final FullHeap follower = new FullHeap();

	private final LockReplica replica = new LockReplica(this.follower, InstantSource.system());

	/** Ratis stops a peer whose snapshot fails with an {@link Error}. */
	@Test
	void outOfMemoryErrorInASnapshotDoesNotStopThePeer() throws IOException {
		assertThatThrownBy(this.replica::takeSnapshot).isInstanceOf(IOException.class);
		assertThat(this.replica.takeSnapshot()).as("not tried again immediately").isEqualTo(RaftLog.INVALID_LOG_INDEX);
	}

	/** Ratis closes the peer only if its state machine throws an exception. */
	@Test
	void unwritableDiskStopsThePeer() {
		assertThatIllegalStateException()
			.isThrownBy(() -> this.replica.notifyLogFailed(new IOException("No space left on device"), null));
		assertThat(this.follower.failure).hasMessageContaining("No space left on device");
	}

	/** Ratis writes the leader's snapshot into the directory, and then reinitializes. */
	@Test
	void snapshotOfTheLeaderReplacesTheOwnOne(@TempDir Path directory) throws IOException {
		RaftStorage storage = mock(RETURNS_DEEP_STUBS);
		given(storage.getStorageDir().getStateMachineDir()).willReturn(directory.toFile());
		Follower restored = mock();
		LockReplica lagging = new LockReplica(restored, InstantSource.system());
		SimpleStateMachineStorage snapshots = (SimpleStateMachineStorage) lagging.getStateMachineStorage();
		snapshots.init(storage);
		for (byte index : new byte[] { 10, 20 }) {
			Files.write(snapshots.getSnapshotFile(1, index).toPath(), new byte[] { index });
			lagging.reinitialize();
			then(restored).should().restore(new byte[] { index });
			assertThat(lagging.getLastAppliedTermIndex().getIndex()).isEqualTo(index);
			lagging.pause();
		}
	}

	/** A peer that does not recognize an entry cannot check its version. */
	@Test
	void sampleOfAStampedEntryIsRead() {
		Follower reader = mock(Follower.class);
		TransactionContext committed = mock(TransactionContext.class);
		given(committed.getLogEntry()).willReturn(LogEntryProto.newBuilder()
			.setTerm(2)
			.setIndex(7)
			.setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
				.setLogData(ByteString.copyFrom(HexFormat.of().parseHex("0000000000000100" + "09"))))
			.build());
		new LockReplica(reader, InstantSource.system()).applyTransaction(committed);
		then(reader).should().apply(7, 2, 256, new byte[] { 9 });
	}

	/**
	 * As the first stamp of the new term, it would make the next one end leases early.
	 */
	@Test
	void entryThatWasStampedInAnEarlierTermIsRejected() throws IOException {
		RaftServer server = mock(RETURNS_DEEP_STUBS);
		this.replica.getServer().complete(server);
		RaftClientRequest request = mock();
		given(request.getType()).willReturn(RaftClientRequest.writeRequestType());
		given(request.getClientId()).willReturn(ClientId.emptyClientId());
		given(request.getMessage()).willReturn(Message.EMPTY);
		given(server.getDivision(null).getInfo().getCurrentTerm()).willReturn(4L);
		TransactionContext stamped = this.replica.startTransaction(request);
		assertThat(this.replica.preAppendTransaction(stamped)).isSameAs(stamped);
		given(server.getDivision(null).getInfo().getCurrentTerm()).willReturn(6L);
		assertThatThrownBy(() -> this.replica.preAppendTransaction(stamped)).isInstanceOfSatisfying(
				StateMachineException.class, (ex) -> assertThat(ex.leaderShouldStepDown()).isFalse());
	}

	private static final class FullHeap implements Follower {

		private @Nullable LockStoreException failure;

		@Override
		public void restore(byte @Nullable [] snapshot) {
		}

		@Override
		public void apply(long position, long epoch, long millis, byte[] record) {
		}

		@Override
		public byte[] snapshot() {
			throw new OutOfMemoryError("planned by test");
		}

		@Override
		public void stop(LockStoreException failure) {
			this.failure = failure;
		}

	}

}
