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

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.Futures;
import org.jspecify.annotations.Nullable;

/**
 * A job that all nodes try to run, and the rules for it: it runs when it is due, and not
 * before. As with {@code @ScheduledLock}, a run claims the interval with a minimum hold
 * time.
 */
final class SimulatedJob {

	/*-
	 * The nodes take turns, so that each denial can be judged by the earlier calls alone.
	 *
	 * A call whose outcome is unknown may have claimed an interval without a run. If a node
	 * was disturbed before it could leave its claim to the store, the claim is the lease of
	 * a dead holder. An instance may count that from when it first sees it.
	 */

	static final LockKey CLAIM = LockKey.of("job", 0);

	private static final long MS = VirtualTime.MS;

	private static final long INTERVAL = 10_000 * MS;

	/** Allows for clock drift, and for round trips. */
	private static final long SLACK = 1_000 * MS;

	private static final LockRequest REQUEST = new LockRequest("job", CLAIM,
			LockOptions.builder()
				.waitTime(Duration.ZERO)
				.leaseTime(Duration.ofNanos(INTERVAL))
				.holdAtLeast(Duration.ofNanos(INTERVAL))
				.build());

	private final VirtualTime time;

	private final StoreUnderTest store;

	private final HistoryChecks checks;

	private final List<SimulatedNode> nodes;

	private @Nullable Call current;

	/** The last call that has run the job. */
	private @Nullable Call lastRun;

	/** The last call that has or may have claimed an interval. */
	private @Nullable Call lastClaim;

	private int runs;

	SimulatedJob(VirtualTime time, StoreUnderTest store, HistoryChecks checks, List<SimulatedNode> nodes) {
		this.time = time;
		this.store = store;
		this.checks = checks;
		this.nodes = nodes;
	}

	int runs() {
		return this.runs;
	}

	/** Lets a node try to run the job, twice a second. */
	void schedule() {
		if (!this.checks.load()) {
			return;
		}
		this.time.after(500 * MS, this::schedule);
		if (this.current != null && !this.nodes.contains(this.current.node)) {
			this.current.end(/* mayHaveClaimed= */ true);
		}
		if (this.current == null && !this.nodes.isEmpty()) {
			Call call = new Call(this.nodes.get(this.time.random.nextInt(this.nodes.size())));
			this.current = call;
			this.time.after(call.node, 0, call::send);
		}
	}

	private final class Call {

		private final SimulatedNode node;

		private final long startedAt = now();

		private final Map<SimulatedNode, Long> firstDenials = new HashMap<>();

		private long endedAt;

		private boolean ran;

		private Call(SimulatedNode node) {
			this.node = node;
		}

		private void send() {
			var ignored = this.node.acquire(REQUEST).whenComplete((lease, failure) -> {
				if (lease != null) {
					run(lease);
				}
				else if (Futures.unwrap(failure) instanceof LockBusyException) {
					skipped();
				}
				else {
					failed(failure);
				}
			});
		}

		private void run(LockLease lease) {
			if (isNotDue()) {
				violation("a job runs again before it is due");
			}
			SimulatedJob.this.runs++;
			SimulatedJob.this.lastRun = this;
			this.ran = true;
			lease.closeAsync();
			end(/* mayHaveClaimed= */ true);
		}

		private boolean isNotDue() {
			Call last = SimulatedJob.this.lastRun;
			return last != null && last.startedAt > SimulatedJob.this.store.lastFault(CLAIM)
					&& now() - last.startedAt < INTERVAL - last.tolerance();
		}

		private void skipped() {
			Call last = SimulatedJob.this.lastClaim;
			if (last == null || this.startedAt - last.latestStartOfInterval(this.node) > INTERVAL + last.tolerance()) {
				violation("a job that is due is skipped"
						+ ((last != null) ? ", " + (now() - last.endedAt) / MS + " ms after its last claim" : ""));
			}
			end(/* mayHaveClaimed= */ wasDisturbed(now()));
		}

		private void failed(Throwable failure) {
			if (SimulatedJob.this.checks.isCalm(this.startedAt)
					&& SimulatedJob.this.store.delayByOthers(this.node) == 0) {
				violation("a job fails for no reason: " + failure);
			}
			end(/* mayHaveClaimed= */ true);
		}

		private long latestStartOfInterval(SimulatedNode denied) {
			boolean leftToTheStore = this.ran && !wasDisturbed(this.endedAt + SLACK);
			return leftToTheStore ? this.endedAt
					: this.firstDenials.computeIfAbsent(denied, (first) -> now()) + this.node.timeout();
		}

		private boolean wasDisturbed(long until) {
			return this.node.disturbances.spanWithin(this.startedAt, until) > 0;
		}

		private long tolerance() {
			return SLACK + SimulatedJob.this.store.holdTolerance(this.startedAt);
		}

		private void end(boolean mayHaveClaimed) {
			this.endedAt = now();
			SimulatedJob.this.current = null;
			if (this.ran || (mayHaveClaimed && !isNotDue())) {
				SimulatedJob.this.lastClaim = this;
			}
		}

		private void violation(String what) {
			SimulatedJob.this.checks.violation(what);
		}

		private long now() {
			return SimulatedJob.this.time.now();
		}

	}

}
