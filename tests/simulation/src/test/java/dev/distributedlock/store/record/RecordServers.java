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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiConsumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.SimulatedServers;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;

/**
 * The servers of a {@link RecordLockStore}. The seed decides which real store they
 * resemble, and how far the wall clocks of the instances differ.
 */
final class RecordServers implements SimulatedServers {

	private static final long MS = VirtualTime.MS;

	private static final boolean TRACE = Boolean.getBoolean("simulation.trace");

	private static final Instant ORIGIN = Instant.parse("2027-01-01T00:00:00Z");

	final VirtualTime time;

	final RecordModel data = new RecordModel();

	final List<RecordClient> clients = new ArrayList<>();

	/** Whether there are waiting rooms and batches. */
	final boolean transactions;

	/** Whether a rejected write needs a further request to return the value. */
	final boolean readsAfterRejection;

	private final boolean versionsFollowAClock;

	private final long maxSkew;

	/** The leases in each record, which the checks take for the truth. */
	private final Map<LockKey, List<Lease>> leases = new LinkedHashMap<>();

	/** When each owner was first written with each stamp. */
	private final Map<String, Long> stampedAt = new HashMap<>();

	private long stoppedUntil;

	private long lastWriteAt;

	private long digest;

	RecordServers(VirtualTime time) {
		this(time, time.random.nextInt(3) > 0, time.random.nextBoolean(),
				List.of(0L, 0L, 0L, 2_000 * MS, 14 * 60_000 * MS).get(time.random.nextInt(5)));
	}

	RecordServers(VirtualTime time, boolean transactions, boolean readsAfterRejection, long maxSkew) {
		this.time = time;
		this.transactions = transactions;
		this.readsAfterRejection = readsAfterRejection;
		this.versionsFollowAClock = time.random.nextInt(3) == 0;
		this.maxSkew = maxSkew;
		this.data.skip((this.versionsFollowAClock && !this.transactions) ? 1L << 60 : 0);
	}

	@Override
	public LockStore connect(SimulatedNode node, HistoryChecks checks) {
		RecordClient client = new RecordClient(this, node, checks);
		if (this.stoppedUntil > this.time.now()) {
			client.interrupt(this.stoppedUntil - this.time.now());
		}
		this.clients.add(client);
		Instant origin = ORIGIN.plusNanos(this.time.random.nextLong(this.maxSkew + 1));
		return new RecordLockStore("simulated", client,
				StoreTraits.builder().commandTimeout(Duration.ofNanos(timeout())), new RecordTokens(0), node,
				() -> origin.plusNanos(this.time.now()), new Random(this.time.random.nextLong()));
	}

	@Override
	public long timeout() {
		return 2_000 * MS;
	}

	/** The attempts of a distant instance lose against the writes of closer ones. */
	@Override
	public long delayByOthers(SimulatedNode node) {
		return (node.roundTrip() > VirtualTime.MAX_ROUND_TRIP) ? timeout() : 0;
	}

	/** On a busy lock, a shorter one leaves too little time between renewal windows. */
	@Override
	public long shortestLease(long distance) {
		return 60 * distance;
	}

	@Override
	public long delayOfRenewal(long lease) {
		return Math.min(lease / 12, timeout() / 4);
	}

	/** Minimum hold times follow the wall clocks of the instances. */
	@Override
	public long holdTolerance(long since) {
		return this.maxSkew;
	}

	@Override
	public void disturb() {
		Random random = this.time.random;
		if (random.nextBoolean()) {
			// An election, after which the versions may follow a clock that is ahead.
			stop(random.nextInt(1_500) * MS);
			this.data.skip(this.versionsFollowAClock ? random.nextInt(1_000_000_000) : 0);
		}
		else {
			this.clients.get(random.nextInt(this.clients.size())).breakWatches();
		}
	}

	@Override
	public void stop(long nanos) {
		this.stoppedUntil = Math.max(this.stoppedUntil, this.time.now() + nanos);
		this.clients.forEach((client) -> client.interrupt(nanos));
	}

	Outcome write(SimulatedNode node, HistoryChecks checks, Swap swap, Change change) {
		this.data.skip(this.versionsFollowAClock ? (this.time.now() - this.lastWriteAt) / 1_000 : 0);
		this.lastWriteAt = this.time.now();
		Outcome outcome = this.data.write(swap, change);
		this.digest = 31 * this.digest + Objects.hash(this.time.now(), swap.next(), outcome.written());
		if (TRACE) {
			System.out.println(this.time.now() / MS + " " + node.prefix()
					+ (outcome.written() ? " writes " + swap.key() + "\n" + swap.next() : " is rejected"));
		}
		if (outcome.written()) {
			List<String[]> holders = Objects.toString(swap.next(), "")
				.lines()
				.filter((line) -> line.startsWith("holder "))
				.map((line) -> line.split(" ", -1))
				.toList();
			this.leases.put(swap.key(), holders.stream().map(this::lease).toList());
			holders.forEach((words) -> checks.keeps(words[3]));
			this.clients.forEach((client) -> client.written(swap.key(), outcome.stored(), change.notified()));
		}
		return outcome;
	}

	private Lease lease(String[] words) {
		long since = this.stampedAt.computeIfAbsent(words[1] + words[2], (stamp) -> this.time.now());
		// Only its instance knows the members of a group.
		String owner = words[1].startsWith("group-") ? words[3] + "-" : words[1];
		return new Lease(owner, since, since + Long.parseLong(words[9]) * 1_000);
	}

	List<Lease> leases(LockKey key) {
		return this.leases.getOrDefault(key, List.of());
	}

	@Override
	public long digest() {
		return this.digest;
	}

	/** No fault of the servers may end a lease. */
	@Override
	public long lastFault(LockKey key) {
		return Long.MIN_VALUE;
	}

	@Override
	public boolean holds(LockKey key, String owner) {
		return leases(key).stream().anyMatch((lease) -> lease.until() > this.time.now() && lease.covers(owner));
	}

	@Override
	public long remaining(LockKey key) {
		return leases(key).stream().mapToLong((lease) -> lease.until() - this.time.now()).max().orElse(0);
	}

	@Override
	public boolean isFree(LockKey key) {
		return remaining(key) <= 0;
	}

	@Override
	public void forEachHeld(BiConsumer<LockKey, String> action) {
		this.leases.forEach((key, all) -> all.stream()
			.filter((lease) -> lease.until() > this.time.now() && !lease.isGroup())
			.forEach((lease) -> action.accept(key, lease.owner())));
	}

	@Override
	public int size() {
		return this.data.size();
	}

	/**
	 * A lease, counted from its first write.
	 *
	 * @param owner its owner, or how the owners of a group begin
	 */
	record Lease(String owner, long since, long until) {

		boolean isGroup() {
			return this.owner.endsWith("-");
		}

		boolean covers(String holder) {
			return isGroup() ? holder.startsWith(this.owner) : holder.equals(this.owner);
		}

	}

}
