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
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.PendingReleases.Release;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts down a registry: rejects all waiters, gives holders a grace period to finish, and
 * then revokes the remaining locks.
 */
final class Shutdown {

	/*-
	 * A section cannot end before the shutdown does if its own thread runs the shutdown,
	 * or has called System.exit(), which runs it on another thread. The shutdown waits
	 * for neither, and neither has lost its lock. It does wait for asynchronous work
	 * under the same lock.
	 *
	 * System.exit() never returns, so that lock is released. The code that closes the
	 * registry continues afterwards. Its lock stays valid until it is closed or its lease
	 * expires.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LoggingListener.NAME);

	private static final long POLL_INTERVAL = Duration.ofMillis(20).toNanos();

	private static final int MAX_NAMED = 5;

	private final Engine engine;

	private final Duration grace;

	private final List<LockLease> outer = LockContext.leases();

	Shutdown(Engine engine, Duration grace) {
		this.engine = engine;
		this.grace = grace;
	}

	/**
	 * Waits for the current holders, while the registry keeps granting locks.
	 * @return the rest of the grace period
	 */
	Duration awaitHolders() {
		long began = this.engine.now();
		List<CriticalSection> holders = this.engine.sections();
		waitUntil(() -> holders.stream().noneMatch(this::isUsed), TimedWaits.nanos(this.grace));
		Duration rest = this.grace.minusNanos(this.engine.now() - began);
		return rest.isNegative() ? Duration.ZERO : rest;
	}

	/**
	 * Closes the engine.
	 * @param rest how much of the grace period is left
	 */
	void run(Duration rest) {
		try {
			this.engine.policy.closed = true;
			this.engine.waiters().forEach((waiter) -> this.engine.leave(waiter, this.engine.rejections().closed()));
			waitUntil(() -> this.engine.sections().stream().noneMatch(this::isUsed), TimedWaits.nanos(rest));
			List<CriticalSection> used = this.engine.sections().stream().filter(this::isUsed).toList();
			if (!used.isEmpty()) {
				warn(used);
			}
			List<CriticalSection> left = this.engine.sections();
			repeatReleases();
			left.forEach(this::takeAway);
			waitUntil(this::isSettled, this.engine.policy.timeout);
			warnOfUnreleased(left);
			this.engine.gateway.close();
			this.engine.pendingReleases.all().removeIf((release) -> release.isSettled(this.engine.now()));
		}
		finally {
			this.engine.sections().forEach((section) -> section.leases().forEach(DefaultLockLease::forgetThread));
			this.engine.heartbeat.end();
			this.engine.listeners.await(Duration.ofNanos(this.engine.policy.timeout));
		}
	}

	private boolean isUsed(CriticalSection section) {
		synchronized (section.lock) {
			return section.isValid(this.engine.now()) && !section.isAbandoned() && !section.ownerIsGone()
					&& !section.outlives(this.outer) && !section.isLeft(DaemonThreads::isExiting);
		}
	}

	/** Retries, one last time, the releases that the store has not confirmed. */
	private void repeatReleases() {
		this.engine.pendingReleases.sendAll();
		this.engine.forEach((lock) -> this.engine.dispatch(lock, (now, effects) -> {
			if (lock.releasing != null) {
				lock.releasing.bid.releaseLater(now, effects);
			}
		}));
	}

	private void takeAway(CriticalSection section) {
		LocalLock lock = section.lock;
		this.engine.dispatch(lock, (now, effects) -> {
			if (section.outlives(this.outer)) {
				section.conclude(Outcome.RELEASED, effects);
			}
			else if (section.isAbandoned() || section.isLeft(DaemonThreads::isExiting)) {
				lock.closed(section, now, effects);
			}
			else {
				lock.lose(section.grant, Reason.SHUTDOWN, now, effects);
				if (section.loss != null && !section.over) {
					lock.releaseLost(section, now, effects);
				}
			}
		});
	}

	private boolean isSettled() {
		return unsettled().findAny().isEmpty() && this.engine.locks.values().stream().allMatch((lock) -> {
			synchronized (lock) {
				return lock.pendingBid == null && lock.releasing == null;
			}
		});
	}

	private Stream<Release> unsettled() {
		long now = this.engine.now();
		return this.engine.pendingReleases.all().stream().filter((release) -> !release.isSettled(now));
	}

	/**
	 * Other owners may never have held their locks, and their failures are already known.
	 */
	private void warnOfUnreleased(List<CriticalSection> sections) {
		Set<String> owners = sections.stream().map((section) -> section.grant.bid.owner()).collect(Collectors.toSet());
		unsettled().filter((release) -> owners.contains(release.owner)).findAny().ifPresent((release) -> {
			LockStoreException failure = release.failure;
			logger.warn(LoggingListener.RELEASE_FAILED,
					"Not all locks could be released; the others expire with their leases: {}",
					(failure != null) ? failure.getMessage() : "no response");
		});
	}

	private void warn(List<CriticalSection> used) {
		String named = used.stream().limit(MAX_NAMED).map(this::name).collect(Collectors.joining(", "));
		String more = (used.size() > MAX_NAMED) ? " and " + (used.size() - MAX_NAMED) + " more" : "";
		logger.warn(LoggingListener.SHUTDOWN,
				"{} lock(s) are still held {} after the shutdown began and are now revoked: {}{}. "
						+ "Next step: finish this work earlier, or increase the shutdown timeout",
				used.size(), LockMessages.duration(this.grace), named, more);
	}

	private String name(CriticalSection section) {
		Thread thread = section.thread();
		String by = (thread != null) ? " by thread '" + thread.getName() + "'" : "";
		return LockMessages.describe(section) + by + " for "
				+ LockMessages.duration(section.heldFor(this.engine.now()));
	}

	/** Polls, because the timer thread may be the one that closes the registry. */
	private void waitUntil(BooleanSupplier condition, long nanos) {
		long end = this.engine.now() + nanos;
		while (!condition.getAsBoolean() && end - this.engine.now() > 0) {
			try {
				this.engine.time.await(new CompletableFuture<>(), Math.min(POLL_INTERVAL, end - this.engine.now()));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return;
			}
		}
	}

}
