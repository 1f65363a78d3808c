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
package dev.distributedlock.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;

/**
 * The rules that every history of a cluster must follow.
 */
public final class HistoryChecks {

	private static final long MS = VirtualTime.MS;

	/**
	 * The time after the last fault from which nothing may be lost or rejected without a
	 * reason.
	 */
	private static final long CALM = 8000 * MS;

	private final VirtualTime time;

	private final StoreUnderTest store;

	private final boolean errors;

	private final List<String> violations = new ArrayList<>();

	private final List<OpenSection> open = new ArrayList<>();

	/** Closed sections, with the time until which their locks must stay held. */
	private final Map<OpenSection, Long> kept = new LinkedHashMap<>();

	private final Map<LockKey, Long> lastTokens = new HashMap<>();

	private final Map<LockKey, Long> freeSince = new HashMap<>();

	private final Map<String, Long> nobodys = new HashMap<>();

	private final Map<SimulatedNode, Long> quietSince = new HashMap<>();

	/** The time until which the store may keep a grant that its node cannot know of. */
	private final Map<String, Long> allowedUntil = new HashMap<>();

	/** The names of the processes that have died. */
	private final Set<String> dead = new HashSet<>();

	private boolean load = true;

	private boolean faults = true;

	private long calmSince = Long.MAX_VALUE / 4;

	private long settling = CALM;

	private int sections;

	private int excused;

	public HistoryChecks(VirtualTime time, StoreUnderTest store, boolean errors) {
		this.time = time;
		this.store = store;
		this.errors = errors;
	}

	/** Returns whether Errors are planted, which excuse delays and losses. */
	boolean errors() {
		return this.errors;
	}

	/** Returns whether callers keep arriving. */
	boolean load() {
		return this.load;
	}

	public void endLoad() {
		this.load = false;
	}

	/** Prevents further faults. The checks for calm periods do not begin yet. */
	public void endFaults() {
		this.faults = false;
	}

	/** Called when the faults end. */
	public void calm() {
		endFaults();
		this.calmSince = this.time.now();
	}

	/**
	 * Does the same for leases so long that a fault can end them after the usual time.
	 */
	void calm(long settling) {
		calm();
		this.settling = settling;
	}

	boolean allowsFaults() {
		return this.faults;
	}

	public int sections() {
		return this.sections;
	}

	/** Returns the number of sections whose lock the store was allowed to lose. */
	public int excused() {
		return this.excused;
	}

	public List<String> violations() {
		return this.violations;
	}

	public void violation(String what) {
		this.violations.add(what + " @" + this.time.now() / MS);
	}

	/** Reports something that is late, which is excused if an Error was planted. */
	void overdue(String what) {
		if (!this.errors) {
			violation(what);
		}
	}

	public boolean isCalm(long since) {
		return since - this.calmSince > this.settling;
	}

	/**
	 * Called when a section begins. Checks exclusion, as each holder sees it, and that
	 * tokens rise.
	 */
	void entered(OpenSection fresh) {
		this.sections++;
		CriticalSection section = fresh.section();
		int maxPasses = fresh.node().maxPasses();
		if (section.token > section.grant.acquired.lastToken() || section.grant.passes > maxPasses) {
			violation("handed over too often: " + fresh);
		}
		if (fresh.maxHolders() == 1) {
			Long last = this.lastTokens.get(fresh.key());
			this.lastTokens.merge(fresh.key(), section.token, Math::max);
			if (last != null && section.token <= last && !fresh.isForgotten(this.store)) {
				violation("token " + section.token + " after " + last + ": " + fresh);
			}
		}
		exclusion(fresh);
		this.open.add(fresh);
	}

	private void exclusion(OpenSection fresh) {
		if (!fresh.believes()) {
			return;
		}
		int limit = fresh.maxHolders();
		List<OpenSection> holders = new ArrayList<>(List.of(fresh));
		for (OpenSection other : this.open) {
			if (other.section() != fresh.section() && other.key().equals(fresh.key()) && other.believes()
					&& !other.isForgotten(this.store) && !fresh.isForgotten(this.store)) {
				holders.add(other);
				// On Redlock, readers that are granted at the same time may share one.
				if (other.section().token == fresh.section().token && fresh.maxHolders() != LockRequest.SHARED) {
					violation("two holders with one token: " + other + " and " + fresh);
				}
				limit = Math.min(limit, other.maxHolders());
			}
		}
		if (holders.size() > limit) {
			violation(holders.size() + " holders of at most " + limit + ": " + holders);
		}
	}

	void left(OpenSection closing) {
		this.open.remove(closing);
		this.excused += closing.isForgotten(this.store) ? 1 : 0;
		checkLoss(closing);
		CriticalSection section = closing.section();
		if (closing.believes()) {
			long until = Math.min(section.minimumHoldEnd, section.grant.validUntil);
			this.kept.put(closing, closing.node().clusterTime(until) - 2 * MS);
		}
	}

	/**
	 * Takes the user's view: a running holder loses its lock only to a fault that has
	 * lasted long enough for the lease that it configured, whatever the engine was
	 * granted.
	 */
	private void checkLoss(OpenSection section) {
		if (!section.markLost() || section.isForgotten(this.store)) {
			return;
		}
		SimulatedNode node = section.node();
		long lease = section.configuredLease();
		long lostAt = Math.min(this.time.now(), node.clusterTime(section.section().grant.validUntil));
		// A renewed lease survives about two thirds of its length. A fixed one starts
		// with at
		// least nine tenths, unless a fault has delayed the start.
		long promised = section.isRenewed() ? lease * 6 / 10 - this.store.delayOfRenewal(lease)
				: lease * 89 / 100 - this.store.delayByOthers(node);
		long used = section.isRenewed() ? node.disturbances.spanWithin(lostAt - lease, lostAt)
				: node.disturbances.spanWithin(lostAt - lease, section.since()) + lostAt - section.since();
		if (used < promised - 3 * node.roundTrip()) {
			overdue("lost after only " + used / MS + " ms: " + section);
		}
	}

	/** Called when a process has died. */
	void died(SimulatedNode node) {
		this.open.removeIf((section) -> section.node() == node);
		this.dead.add(node.prefix());
	}

	/**
	 * Called when a write keeps a holder of a process. The permits of a dead one must
	 * return, although the lock may never become free.
	 */
	public void keeps(String process) {
		if (this.dead.contains(process) && isCalm(this.time.now())) {
			violation("held for a dead process: " + process);
		}
	}

	/** Called when the store has notified a node that an owner does not hold a lock. */
	void refused(SimulatedNode node, LockKey key, String owner) {
		for (OpenSection section : this.open) {
			if (section.node() == node && section.owner().equals(owner) && section.believes()
					&& !this.store.holds(key, owner)) {
				overdue("knows that it is not held, and believes on: " + section);
			}
		}
	}

	/**
	 * Called when a node has found out that someone else may have had the lock of a
	 * grant.
	 */
	public void knowsOfLoss(String owner, long token) {
		this.open.stream()
			.filter((section) -> section.owner().equals(owner) && section.section().grant.firstToken() == token)
			.filter(OpenSection::believes)
			.forEach((section) -> violation("valid after a known loss: " + section));
	}

	/** Called when a caller was rejected. */
	void refused(LockRequest request, long since) {
		Long free = this.freeSince.get(request.key());
		if (request.options().waitTime() != null && !request.options().waitTime().isZero() && free != null
				&& isCalm(since) && this.time.now() - Math.max(since, free) > 1300 * MS) {
			overdue("refused although the lock was free");
		}
	}

	void lost(SimulatedNode node, LockLostEvent event) {
		for (OpenSection section : this.open) {
			if (section.node() == node && section.section().token == event.token() && section.section().renewer.renewed
					&& isCalm(this.time.now())) {
				overdue("lost for no reason: " + event.reason() + ", " + section);
			}
		}
	}

	/** Called when the store has changed a lock. */
	public void changed(LockKey key) {
		if (this.store.isFree(key)) {
			this.freeSince.putIfAbsent(key, this.time.now());
		}
		else {
			this.freeSince.remove(key);
		}
	}

	/** Called after each step. */
	public void step(long number) {
		if ((number & 3) == 0) {
			this.kept.entrySet()
				.removeIf((end) -> end.getValue() - this.store.holdTolerance(end.getKey().since()) <= this.time.now());
			for (OpenSection section : this.kept.keySet()) {
				if (!section.isForgotten(this.store) && !this.store.holds(section.key(), section.owner())) {
					violation("free before its minimum hold time is over: " + section);
				}
			}
			for (OpenSection section : this.open) {
				checkLoss(section);
				if (section.believes() && !section.isForgotten(this.store)
						&& !this.store.holds(section.key(), section.owner()) && section.report()) {
					violation("believes in what the store has not: " + section);
				}
			}
		}
	}

	/**
	 * Checks periodically for locks that are held for no caller and for unreported
	 * losses.
	 */
	public void inspect(List<SimulatedNode> nodes) {
		for (SimulatedNode node : nodes) {
			// A node whose pause ends at this moment has not run yet.
			if (node.pausedUntil() >= this.time.now()) {
				this.quietSince.put(node, this.time.now());
			}
			else if (this.time.now() - this.quietSince.getOrDefault(node, 0L) > 500 * MS) {
				punctuality(node);
			}
		}
		Map<String, Long> before = new HashMap<>(this.nobodys);
		this.nobodys.clear();
		this.store.forEachHeld((key, owner) -> nodes.stream()
			.filter((node) -> !key.equals(SimulatedJob.CLAIM))
			.filter((node) -> node.owns(owner) && node.lossy() == 0 && !node.isPaused())
			.filter((node) -> !isKnown(node, owner))
			.forEach((node) -> lockedForNobody(owner, before.getOrDefault(owner, this.time.now()))));
		for (OpenSection section : this.open) {
			long over = -section.section().remaining(section.node().clock());
			if (section.believes() && section.maxHolders() == 1 && !section.isForgotten(this.store)
					&& section.node().clusterTime(-over) > this.store.remaining(section.key()) + MS) {
				violation("relies on more time than the store gives: " + section);
			}
			if (section.isOfThisLife() && section.section().loss == null && !section.lease().isClosed()
					&& over > 200 * MS
					&& this.time.now() - this.quietSince.getOrDefault(section.node(), 0L) > 2500 * MS) {
				overdue("expired, but nobody says so: " + section);
			}
		}
	}

	/**
	 * Checks that a node does everything in time, and not just with the next heartbeat.
	 */
	private void punctuality(SimulatedNode node) {
		for (LocalLock lock : node.engine().locks().all()) {
			if (lock.nanosUntilDue(node.clock()) < -50 * MS) {
				overdue("late by " + -lock.nanosUntilDue(node.clock()) / MS + " ms: " + lock.key);
			}
		}
	}

	/** Called when the store may have granted a lease that only its expiry can end. */
	public void allowUntilExpiry(String owner, long lease) {
		this.allowedUntil.put(owner, this.time.now() + lease);
	}

	private void lockedForNobody(String owner, long since) {
		this.nobodys.put(owner, since);
		// A grant from the queue whose message was lost expires after three seconds.
		// After an Error, only the end of the lease is guaranteed. The stricter limit
		// detects grants that the heartbeat no longer finds.
		if (this.time.now() - since > (this.errors ? 9000 : 3300) * MS
				&& this.time.now() > this.allowedUntil.getOrDefault(owner, 0L)) {
			violation("locked for nobody: " + owner);
		}
	}

	/**
	 * Returns whether an owner's grant in the store is in use or scheduled for cleanup.
	 */
	private static boolean isKnown(SimulatedNode node, String owner) {
		for (LocalLock lock : node.engine().locks().all()) {
			Stream<Grant> grants = Stream.concat(Stream.ofNullable(lock.releasing),
					lock.sections().stream().map((section) -> section.grant));
			if ((lock.pendingBid != null && lock.pendingBid.owner().equals(owner))
					|| grants.anyMatch((grant) -> grant.bid.owner().equals(owner))) {
				return true;
			}
		}
		return node.engine().pendingReleases().stream().anyMatch((release) -> release.owner.equals(owner));
	}

	/** Called at the end, when there are no more callers. */
	public void end(List<SimulatedNode> nodes) {
		for (SimulatedNode node : nodes) {
			if (!node.isIdle()) {
				violation("left in a node: " + node.engine().locks().all().size() + " locks, "
						+ node.engine().pendingReleases().size() + " pending releases");
			}
		}
		if (this.store.size() > 0) {
			violation("left in the store: " + this.store.size());
		}
	}

}
