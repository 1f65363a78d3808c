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

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Stamps entries while this instance is the leader, and passes committed entries to the
 * follower.
 */
final class LockReplica extends BaseStateMachine {

	/*-
	 * An entry is stamped before it is appended. In between, its leader may lose the
	 * leadership and regain it. The old stamp would then be the first one of a new term,
	 * in which only differences count, and the next stamp would end leases early. So an
	 * entry whose term has ended is rejected.
	 */

	private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

	private final Follower follower;

	private final InstantSource clock;

	/**
	 * The first entry after which to take a snapshot. Used only by the thread that
	 * applies entries.
	 */
	private long nextSnapshot = RaftLog.INVALID_LOG_INDEX;

	LockReplica(Follower follower, InstantSource clock) {
		this.follower = follower;
		this.clock = clock;
	}

	@Override
	public void initialize(RaftServer server, RaftGroupId group, RaftStorage directory) throws IOException {
		super.initialize(server, group, directory);
		this.storage.init(directory);
		// The directory is locked now, and its log not yet open.
		LogTail.repair(directory.getStorageDir().getCurrentDir().toPath());
		start();
	}

	/**
	 * Called when another peer has sent a snapshot, because this one had missed too many
	 * entries.
	 */
	@Override
	public void reinitialize() throws IOException {
		start();
	}

	private void start() throws IOException {
		getLifeCycle().transition(LifeCycle.State.STARTING);
		SingleFileSnapshotInfo newest = this.storage.loadLatestSnapshot();
		this.follower.restore((newest != null) ? Files.readAllBytes(newest.getFile().getPath()) : null);
		setLastAppliedTermIndex((newest != null) ? newest.getTermIndex() : TermIndex.INITIAL_VALUE);
		getLifeCycle().transition(LifeCycle.State.RUNNING);
	}

	@Override
	public void pause() {
		getLifeCycle().transition(LifeCycle.State.PAUSING);
		getLifeCycle().transition(LifeCycle.State.PAUSED);
	}

	@Override
	public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
		long term = term();
		ByteBuffer content = request.getMessage().getContent().asReadOnlyByteBuffer();
		ByteBuffer stamped = ByteBuffer.allocate(Long.BYTES + content.remaining())
			.putLong(this.clock.millis())
			.put(content)
			.flip();
		return TransactionContext.newBuilder()
			.setStateMachine(this)
			.setClientRequest(request)
			.setLogData(ByteString.copyFrom(stamped))
			.setStateMachineContext(term)
			.build();
	}

	@Override
	public TransactionContext preAppendTransaction(TransactionContext started) throws IOException {
		if (!Objects.equals(started.getStateMachineContext(), term())) {
			throw new StateMachineException("The term in which the entry was stamped has ended", false);
		}
		return started;
	}

	private long term() throws IOException {
		return getServer().join().getDivision(getGroupId()).getInfo().getCurrentTerm();
	}

	@Override
	public CompletableFuture<Message> applyTransaction(TransactionContext committed) {
		LogEntryProto entry = Objects.requireNonNull(committed.getLogEntry());
		ByteBuffer stamped = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
		long millis = stamped.getLong();
		byte[] record = new byte[stamped.remaining()];
		stamped.get(record);
		this.follower.apply(entry.getIndex(), entry.getTerm(), millis, record);
		updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
		return CompletableFuture.completedFuture(Message.EMPTY);
	}

	@Override
	public long takeSnapshot() throws IOException {
		TermIndex last = getLastAppliedTermIndex();
		if (last.getIndex() < this.nextSnapshot) {
			return RaftLog.INVALID_LOG_INDEX;
		}
		byte[] state;
		try {
			state = this.follower.snapshot();
		}
		catch (LockStoreException ex) {
			// The entries are kept for a version that understands them.
			return RaftLog.INVALID_LOG_INDEX;
		}
		catch (OutOfMemoryError ex) {
			// Ratis stops the peer after an Error, and after an IOException it retries on
			// every entry, which would leave no memory for anything else.
			this.nextSnapshot = last.getIndex() + RatisSettings.SNAPSHOT_ENTRIES;
			throw new IOException("Not enough memory to take a snapshot", ex);
		}
		File file = this.storage.getSnapshotFile(last.getTerm(), last.getIndex());
		Storage.write(file, state);
		this.storage.updateLatestSnapshot(new SingleFileSnapshotInfo(
				new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file)), last));
		return last.getIndex();
	}

	/**
	 * Stops this peer, for example because its disk is full. Ratis only reports that: a
	 * follower would receive no further entries, and a leader would stay the leader
	 * without counting toward the majority.
	 * @throws IllegalStateException always, because Ratis then closes the peer
	 */
	@Override
	public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
		stop(String.valueOf(cause));
		throw new IllegalStateException("The log of this peer cannot be written", cause);
	}

	@Override
	public void notifyServerShutdown(RoleInfoProto role, boolean all) {
		stop("see the org.apache.ratis log output");
	}

	/**
	 * Reports that this peer has stopped. Has no effect on the follower if the store was
	 * closed.
	 */
	void stop(String reason) {
		this.follower.stop(LockStoreException
			.nonRetryable("The Raft peer of this instance has stopped: " + reason + ". Restart the instance"));
	}

	@Override
	public StateMachineStorage getStateMachineStorage() {
		return this.storage;
	}

}
