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
import dev.distributedlock.internal.concurrent.Timeline;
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

	private final LockTable locks;

	private final PendingReleases pendingReleases;

	private final StoreGateway gateway;

	private final Heartbeat heartbeat;

	private final Timeline time;

	private final long commandTimeout;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	private final Duration grace;

	private final List<LockLease> outer = LockContext.leases();

	Shutdown(LockTable locks, PendingReleases pendingReleases, StoreGateway gateway, Heartbeat heartbeat, Timeline time,
			long commandTimeout, Rejections rejections, EventDispatcher listeners, Duration grace) {
		this.locks = locks;
		this.pendingReleases = pendingReleases;
		this.gateway = gateway;
		this.heartbeat = heartbeat;
		this.time = time;
		this.commandTimeout = commandTimeout;
		this.rejections = rejections;
		this.listeners = listeners;
		this.grace = grace;
	}

	/**
	 * Waits for the current holders, while the registry keeps granting locks.
	 * @return the rest of the grace period
	 */
	Duration awaitHolders() {
		long began = this.time.nanos();
		List<CriticalSection> holders = this.locks.sections();
		waitUntil(() -> holders.stream().noneMatch(this::isUsed), TimedWaits.nanos(this.grace));
		Duration rest = this.grace.minusNanos(this.time.nanos() - began);
		return rest.isNegative() ? Duration.ZERO : rest;
	}

	/**
	 * Closes the engine.
	 * @param rest how much of the grace period is left
	 */
	void run(Duration rest) {
		try {
			this.locks.close();
			this.gateway.gate().shutDown();
			this.locks.waiters().forEach((waiter) -> waiter.leave(this.rejections.closed()));
			waitUntil(() -> this.locks.sections().stream().noneMatch(this::isUsed), TimedWaits.nanos(rest));
			List<CriticalSection> used = this.locks.sections().stream().filter(this::isUsed).toList();
			if (!used.isEmpty()) {
				warn(used);
			}
			List<CriticalSection> left = this.locks.sections();
			repeatReleases();
			left.forEach(this::revoke);
			waitUntil(this::isSettled, this.commandTimeout);
			warnOfUnreleased(left);
			this.gateway.close();
			this.pendingReleases.forgetSettled(this.time.nanos());
		}
		finally {
			this.locks.sections().forEach((section) -> section.leases().forEach(DefaultLockLease::forgetThread));
			this.heartbeat.end();
			this.listeners.await(Duration.ofNanos(this.commandTimeout));
		}
	}

	private boolean isUsed(CriticalSection section) {
		synchronized (section.lock) {
			return section.isValid(this.time.nanos()) && !section.isAbandoned() && !section.ownerIsGone()
					&& !section.outlives(this.outer) && !section.isLeft(DaemonThreads::isExiting);
		}
	}

	/** Retries, one last time, the releases that the store has not confirmed. */
	private void repeatReleases() {
		this.pendingReleases.sendAll();
		this.locks.all().forEach((lock) -> lock.dispatch((now, effects) -> {
			Grant releasing = lock.releasing;
			if (releasing != null) {
				this.pendingReleases.add(releasing.bid, now, effects);
			}
		}));
	}

	private void revoke(CriticalSection section) {
		LocalLock lock = section.lock;
		lock.dispatch((now, effects) -> {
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
		return unsettled().findAny().isEmpty() && this.locks.all().stream().allMatch((lock) -> {
			synchronized (lock) {
				return lock.pendingBid == null && lock.releasing == null;
			}
		});
	}

	private Stream<Release> unsettled() {
		long now = this.time.nanos();
		return this.pendingReleases.all().stream().filter((release) -> !release.isSettled(now));
	}

	/**
	 * Other owners may never have held their locks, and their failures are already known.
	 */
	private void warnOfUnreleased(List<CriticalSection> sections) {
		Set<String> owners = sections.stream().map(CriticalSection::owner).collect(Collectors.toSet());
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
		return section.describe() + by + " for " + LockMessages.duration(section.heldFor(this.time.nanos()));
	}

	/** Polls, because the timer thread may be the one that closes the registry. */
	private void waitUntil(BooleanSupplier condition, long nanos) {
		long end = this.time.nanos() + nanos;
		while (!condition.getAsBoolean() && end - this.time.nanos() > 0) {
			try {
				this.time.await(new CompletableFuture<>(), Math.min(POLL_INTERVAL, end - this.time.nanos()));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return;
			}
		}
	}

}
