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
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft peer of this instance.
 */
final class EmbeddedPeer implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EmbeddedPeer.class);

	private static final long TRANSFER_MILLIS = 3_000;

	private final LockReplica replica;

	private final RaftServer server;

	private final WriterWatch watch = new WriterWatch();

	private final File probe;

	private final Duration electionTimeout;

	private final RaftGroupId group;

	/**
	 * Prepares the peer.
	 * @param options the options
	 * @param snapshotEntries the number of entries after which a snapshot is taken
	 * @param replica applies the entries
	 */
	EmbeddedPeer(RaftLockStoreOptions options, long snapshotEntries, LockReplica replica) throws IOException {
		this.replica = replica;
		this.probe = options.storage().resolve("probe").toFile();
		this.electionTimeout = options.electionTimeout();
		this.group = options.group().groupId();
		options.group().requireOwn(options.id());
		checkAccess(options);
		Storage.open(options);
		leaveTheJvmAlone();
		RatisSettings settings = new RatisSettings(options);
		this.server = RaftServer.newBuilder()
			.setServerId(RaftPeerId.valueOf(options.id()))
			.setGroup(options.group().group())
			.setProperties(settings.server(snapshotEntries))
			.setParameters(settings.security())
			.setStateMachine(replica)
			.setOption(RaftStorage.StartupOption.RECOVER)
			.build();
	}

	/**
	 * Warns about connections without TLS, which by default are accepted only from this
	 * machine.
	 */
	private static void checkAccess(RaftLockStoreOptions options) {
		if (options.tls() != null) {
			return;
		}
		if (options.bindAddress() == null) {
			options.group().requireLoopback();
		}
		logger.warn("The connections between the instances have no TLS, so port {} at {} is open to anyone who can "
				+ "reach it. Next step: set 'distributed-lock.raft.ssl-bundle', or let only the instances reach the port",
				options.group().get(options.id()).port(), options.listenAddress());
	}

	/** Restores the state from the storage, and joins the group; blocks. */
	void start() throws IOException {
		this.server.start();
	}

	/**
	 * Prevents Ratis from exiting the JVM. It would do so if its port is in use, and on
	 * an uncaught exception in any application thread.
	 */
	private static void leaveTheJvmAlone() {
		Thread.UncaughtExceptionHandler ofTheApplication = Thread.getDefaultUncaughtExceptionHandler();
		ExitUtils.disableSystemExit();
		ExitUtils.setTerminateOnUncaughtException(false);
		Thread.setDefaultUncaughtExceptionHandler(ofTheApplication);
	}

	Map<String, Object> details() {
		Map<String, Object> details = new TreeMap<>();
		try {
			Division division = division();
			details.put("role", division.getInfo().getCurrentRole().name().toLowerCase(java.util.Locale.ROOT));
			details.put("term", division.getInfo().getCurrentTerm());
			Optional.ofNullable(division.getInfo().getLeaderId())
				.ifPresent((leader) -> details.put("leader", leader.toString()));
		}
		catch (IOException ex) {
			logger.trace("The peer has stopped", ex);
		}
		return details;
	}

	/**
	 * Opens new connections to the other peers if there is no leader; may block for
	 * seconds. After a long outage, gRPC would retry an old connection only every two
	 * minutes, and a peer cannot be elected without connections.
	 */
	void reconnect() throws IOException {
		Division division = division();
		if (division.getInfo().getLeaderId() == null) {
			for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
				if (!peer.getId().equals(this.server.getId())) {
					this.server.getServerRpc()
						.handleException(peer.getId(), new IOException("There is no leader"),
								/* reconnect= */ true);
				}
			}
		}
	}

	/**
	 * Stops the peer if it no longer writes its log although the disk works. Blocks as
	 * long as the disk hangs.
	 */
	void endIfStuck() throws IOException {
		RaftLog log = division().getRaftLog();
		if (this.watch.isWaiting()) {
			Storage.write(this.probe, new byte[0]);
		}
		if (this.watch.isStuck(log.getFlushIndex(), () -> last(log))) {
			this.replica.stop("its log is no longer written, possibly after an OutOfMemoryError");
			this.server.close();
		}
	}

	private static long last(RaftLog log) {
		TermIndex last = log.getLastEntryTermIndex();
		return (last != null) ? last.getIndex() : RaftLog.INVALID_LOG_INDEX;
	}

	private Division division() throws IOException {
		return this.server.getDivision(this.group);
	}

	/**
	 * Transfers the leadership, so that the others need not wait for an election timeout.
	 */
	private void handOver() throws IOException, InterruptedException {
		Division division = division();
		if (!division.getInfo().isLeader()) {
			return;
		}
		Optional<RaftPeerId> next = successor(division, this.electionTimeout);
		if (next.isPresent()) {
			try {
				this.server
					.transferLeadershipAsync(new TransferLeadershipRequest(ClientId.randomId(), this.server.getId(),
							this.group, CallId.getAndIncrement(), next.get(), TRANSFER_MILLIS))
					.get(TRANSFER_MILLIS, TimeUnit.MILLISECONDS);
			}
			catch (ExecutionException | TimeoutException ex) {
				logger.debug("No instance took over; the others will elect a leader", ex);
			}
		}
	}

	/**
	 * Returns the most up-to-date voter among those that have responded recently. An
	 * unavailable voter may be equally up to date, but the group would have no leader
	 * while the transfer waits for it.
	 */
	static Optional<RaftPeerId> successor(Division leader, Duration recently) {
		Set<RaftPeerId> responding = leader.getInfo()
			.getRoleInfoProto()
			.getLeaderInfo()
			.getFollowerInfoList()
			.stream()
			.filter((peer) -> peer.getLastRpcElapsedTimeMs() < recently.toMillis())
			.map((peer) -> RaftPeerId.valueOf(peer.getId().getId()))
			.collect(Collectors.toSet());
		return leader.getCommitInfos()
			.stream()
			.sorted(Comparator.comparingLong(CommitInfoProto::getCommitIndex).reversed())
			.map((info) -> RaftPeerId.valueOf(info.getServer().getId()))
			.filter((id) -> !id.equals(leader.getId()) && isVoter(leader, id))
			// After a pause of this process, none of them has responded recently.
			.max(Comparator.comparing(responding::contains));
	}

	private static boolean isVoter(Division division, RaftPeerId id) {
		return division.getRaftConf().getCurrentPeers().stream().map(RaftPeer::getId).anyMatch(id::equals);
	}

	/**
	 * Transfers the leadership and stops the peer; may block for a long time if the other
	 * peers do not respond.
	 */
	@Override
	public void close() throws IOException {
		try {
			handOver();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.server.close();
		}
	}

}
