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
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.SimulatedServers;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import dev.distributedlock.store.state.RecordHolder;

/**
 * Three or five independent servers, and the real {@link RedlockLockStore} on top of
 * them.
 */
final class SimulatedQuorum implements SimulatedServers {

	/*-
	 * Servers restart with or without their data, are cut off from some instances, and have
	 * clocks that jump. None of this disturbs an instance, and so none excuses a lost lock,
	 * except as the page of the store says:
	 *
	 *   - a clock that jumps may end any lock;
	 *   - an instance is disturbed while it reaches no majority of servers that may vote;
	 *   - a server does not count for that while it keeps a vote for an instance that a
	 *     fault has kept from releasing it.
	 */

	/** The longest lease of a history. */
	static final Duration RESTART_DELAY = Duration.ofSeconds(15);

	static final Duration STORE_TIMEOUT = Duration.ofMillis(300);

	private static final long MS = VirtualTime.MS;

	private static final long TICK = 100 * MS;

	final List<SimulatedVoter> servers;

	private final VirtualTime time;

	private final int majority;

	private final Map<String, Client> clients = new LinkedHashMap<>();

	private final Set<LockKey> keys = new LinkedHashSet<>();

	private long lastFault = Long.MIN_VALUE;

	private long digest;

	/** Whether a server fails just before the next renewal that needs all its votes. */
	private boolean aimed;

	SimulatedQuorum(VirtualTime time) {
		this(time, (time.random.nextInt(4) == 0) ? 5 : 3);
	}

	SimulatedQuorum(VirtualTime time, int size) {
		this.time = time;
		this.servers = Stream.generate(() -> new SimulatedVoter(time)).limit(size).toList();
		this.majority = this.servers.size() / 2 + 1;
		excuse();
	}

	/** Returns the owner that the engine knows, for the id of an attempt. */
	static String ownerOf(String attempt) {
		return attempt.substring(0, attempt.lastIndexOf(':'));
	}

	@Override
	public LockStore connect(SimulatedNode node, HistoryChecks checks) {
		List<VoterConnection> connections = this.servers.stream()
			.map((server) -> new VoterConnection(this.time, server, node, checks, this::executed))
			.toList();
		List<Member> members = connections.stream().map((each) -> new Member(each, each::mayVote)).toList();
		long skew = oneIn(2) ? 0 : (this.time.random.nextInt(4_000) - 2_000) * MS;
		LockStore store = new RedlockLockStore(new Quorum(members, STORE_TIMEOUT, node),
				() -> Instant.ofEpochSecond(0, this.time.now() + skew), Timeline.NO_TASK);
		Client client = new Client(store, node, checks, connections);
		this.clients.put(node.prefix(), client);
		return client;
	}

	private void executed(LockKey key) {
		this.keys.add(key);
		this.digest = 31 * this.digest + this.time.now();
	}

	@Override
	public long timeout() {
		return 1_000 * MS;
	}

	@Override
	public void disturb() {
		Random random = this.time.random;
		int index = random.nextInt(this.servers.size());
		SimulatedVoter server = this.servers.get(index);
		boolean tolerated = isTolerated(server);
		if (oneIn(30)) {
			server.jump(random.nextInt(3_000) * MS);
			this.lastFault = this.time.now();
		}
		else if (oneIn(3)) {
			long nanos = random.nextInt(8_000) * MS;
			this.clients.values()
				.stream()
				.filter((client) -> oneIn(2))
				.forEach((client) -> client.connections.get(index).cut(nanos));
		}
		else if (!oneIn(3)) {
			this.aimed = true;
		}
		else if (tolerated || oneIn(5)) {
			restart(server);
		}
	}

	private boolean isTolerated(SimulatedVoter failing) {
		return this.servers.stream()
			.filter((other) -> other != failing && other.hasVotedFor(500 * MS))
			.count() >= this.majority;
	}

	private void restart(SimulatedVoter server) {
		// A majority must vote again before the history is calm.
		long nanos = this.time.random.nextInt((isTolerated(server) && oneIn(2)) ? 30_000 : 300) * MS;
		server.restart(nanos, /* withData= */ oneIn(4));
	}

	/** Faults at random times rarely hit a grant while it has a bare majority. */
	private void aim(RenewCommand renewal) {
		List<SimulatedVoter> voters = this.servers.stream()
			.filter((server) -> server.votes(renewal.key())
				.anyMatch((vote) -> ownerOf(vote.owner()).equals(renewal.owner())))
			.toList();
		if (voters.size() == this.majority && voters.stream().allMatch(this::isTolerated)) {
			this.aimed = false;
			restart(voters.get(this.time.random.nextInt(voters.size())));
		}
	}

	@Override
	public void stop(long nanos) {
		this.servers.forEach((server) -> server.restart(nanos, /* withData= */ true));
	}

	private void excuse() {
		this.time.after(TICK, this::excuse);
		for (Client client : this.clients.values()) {
			boolean failing = !client.isAlive() || client.node.isPaused() || client.node.lossy() > 0;
			client.connections.stream().filter((each) -> failing || !each.isOpen()).forEach(VoterConnection::hinder);
		}
		this.clients.values()
			.stream()
			.filter((client) -> client.isAlive() && this.keys.stream().anyMatch((key) -> lacksMajority(client, key)))
			.forEach((client) -> client.node.disturb(STORE_TIMEOUT.toNanos()));
	}

	private boolean lacksMajority(Client client, LockKey key) {
		int usable = 0;
		for (int i = 0; i < this.servers.size(); i++) {
			usable += (client.connections.get(i).isOpen() && this.servers.get(i).mayVote()
					&& !isBlocked(i, client, key)) ? 1 : 0;
		}
		return usable < this.majority;
	}

	private boolean isBlocked(int server, Client holder, LockKey key) {
		return this.servers.get(server)
			.promised(key,
					(vote) -> clientOf(vote) != holder && clientOf(vote).connections.get(server).wasHindered(vote)) > 0
				&& remaining(key, (vote) -> clientOf(vote) == holder) > 0;
	}

	private Client clientOf(RecordHolder vote) {
		return Objects.requireNonNull(this.clients.get(vote.instance()));
	}

	@Override
	public long lastFault(LockKey key) {
		return this.lastFault;
	}

	@Override
	public boolean holds(LockKey key, String owner) {
		return remaining(key, owner) > 0;
	}

	private long remaining(LockKey key, String owner) {
		String attempts = owner + ':';
		return remaining(key, (vote) -> vote.owner().startsWith(attempts));
	}

	@Override
	public long remaining(LockKey key) {
		return remaining(key, (vote) -> true);
	}

	/** Returns for how long a majority has promised such a vote. */
	private long remaining(LockKey key, Predicate<RecordHolder> votes) {
		long[] times = new long[this.servers.size()];
		Arrays.setAll(times, (i) -> this.servers.get(i).promised(key, votes));
		Arrays.sort(times);
		return times[times.length - this.majority];
	}

	@Override
	public boolean isFree(LockKey key) {
		return this.servers.stream()
			.filter((server) -> server.mayVote() && server.votes(key).findAny().isEmpty())
			.count() >= this.majority;
	}

	/**
	 * Includes single votes, because each of them uses up the tolerance for a failure.
	 */
	@Override
	public void forEachHeld(BiConsumer<LockKey, String> action) {
		for (LockKey key : this.keys) {
			IntStream.range(0, this.servers.size())
				.forEach((i) -> this.servers.get(i)
					.votes(key)
					.filter((vote) -> clientOf(vote).connections.get(i).isOpen())
					.forEach((vote) -> action.accept(key, ownerOf(vote.owner()))));
		}
	}

	@Override
	public int size() {
		return (int) this.servers.stream().flatMap((server) -> this.keys.stream().flatMap(server::votes)).count();
	}

	@Override
	public long digest() {
		return this.digest;
	}

	private boolean oneIn(int cases) {
		return this.time.random.nextInt(cases) == 0;
	}

	/** The store of a process. A holder is told of a loss only if there was one. */
	private final class Client extends DelegatingLockStore {

		private final SimulatedNode node;

		private final String name;

		private final HistoryChecks checks;

		private final List<VoterConnection> connections;

		private final Set<String> released = new HashSet<>();

		private Client(LockStore store, SimulatedNode node, HistoryChecks checks, List<VoterConnection> connections) {
			super(store);
			this.node = node;
			this.name = node.prefix();
			this.checks = checks;
			this.connections = connections;
		}

		private boolean isAlive() {
			return this.name.equals(this.node.prefix());
		}

		/**
		 * A cut and a restart are two failures, so they end before calls must succeed.
		 */
		private boolean isAimedAt() {
			return SimulatedQuorum.this.aimed && !this.checks.isCalm(SimulatedQuorum.this.time.now() + timeout());
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			if (isAimedAt()
					&& SimulatedQuorum.this.servers.stream().allMatch((server) -> server.hasVotedFor(500 * MS))) {
				// Leaves the grant with fewer votes, as a rival would.
				this.connections.get(0).cut(this.node.roundTrip() / 2);
			}
			return super.acquire(command);
		}

		@Override
		public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
			if (isAimedAt()) {
				aim(commands.get(0));
			}
			return super.renewAll(commands);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			long sentAt = SimulatedQuorum.this.time.now();
			long until = sentAt + remaining(key, owner);
			boolean first = this.released.add(owner) && token != ANY_GRANT;
			return super.release(key, owner, token).thenApply((held) -> {
				if (first && !held && until - SimulatedQuorum.this.time.now() > timeout()
						&& sentAt - RESTART_DELAY.toNanos() > lastFault(key)) {
					this.checks.violation("a release reports a lock as lost that was held: " + owner);
				}
				return held;
			});
		}

	}

}
