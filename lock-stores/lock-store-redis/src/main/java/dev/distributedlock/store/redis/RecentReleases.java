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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;

/**
 * Resends the latest releases after a failover. The new master may have a grant but not
 * its release, and would then deny the lock to everyone until the lease expires. No later
 * acquisition has the same owner, so resending a release affects no other acquisition.
 * Thread-safe.
 */
final class RecentReleases implements StoreListener {

	/*-
	 * Redis does not announce a failover to its clients. Recovery detects it; where that is
	 * off, there are three signs of one:
	 *
	 * - The subscription to grants becomes active again. The first subscription does not count.
	 * - A server rejects a command as an old master would. The subscription may stay there.
	 * - An attempt is denied by a grant that this instance has released. This sign needs
	 *   neither a subscription nor a failed command, and concerns that lock only.
	 *
	 * A resend that fails is retried with a later heartbeat, release or denial, which shows that
	 * Redis is responding. This class has no timer, so a client that was stopped stays disconnected.
	 */

	/**
	 * How long a client may stay connected to a replaced master: Sentinel demotes it
	 * after about ten seconds.
	 */
	private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(20);

	/**
	 * The maximum that a period without releases, such as an outage, adds to the age of a
	 * release.
	 */
	private static final long MAX_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** More recent grants are ordinary contention, which must not cause a search. */
	private static final Duration SUSPICIOUS_AGE = Duration.ofSeconds(1);

	/** Limits memory usage. */
	private static final int LIMIT = 10_000;

	/** An overloaded server also makes clients reconnect, and must not be flooded. */
	private static final int MAX_IN_FLIGHT = 32;

	private final Ticker ticker;

	// This and the following fields are guarded by 'this'. The newest comes first.
	private final Deque<Release> latest = new ArrayDeque<>();

	private final Set<Release> due = new LinkedHashSet<>();

	private CompletableFuture<Boolean> drained = CompletableFuture.completedFuture(true);

	private boolean allDue;

	private boolean sending;

	private boolean subscribed;

	private long retryAt;

	/** The clock for the age of releases. */
	private long activeNanos;

	private volatile int epoch;

	RecentReleases(Ticker ticker) {
		this.ticker = ticker;
		this.retryAt = ticker.nanos();
	}

	/** Returns a number that changes whenever the master may have changed. */
	int epoch() {
		return this.epoch;
	}

	/**
	 * Records a release that was sent to Redis.
	 * @param key the lock
	 * @param token the first token of the grant, or {@link LockStore#ANY_GRANT}
	 * @param sentIn the {@link #epoch()} before the release was sent
	 * @param repetition resends the release
	 */
	void add(LockKey key, long token, int sentIn, Supplier<CompletionStage<?>> repetition) {
		long now = this.ticker.nanos();
		synchronized (this) {
			Release previous = this.latest.peekFirst();
			if (previous != null) {
				this.activeNanos += Math.min(now - previous.respondedAt, MAX_GAP_NANOS);
			}
			if (this.latest.size() == LIMIT) {
				this.latest.removeLast();
			}
			Release release = new Release(key, token, repetition, now, this.activeNanos);
			this.latest.addFirst(release);
			if (sentIn != this.epoch) {
				// The old master may have acknowledged it after the other releases were
				// resent.
				this.due.add(release);
			}
			if (!this.allDue && this.due.isEmpty()) {
				return;
			}
		}
		sendDue();
	}

	/**
	 * Resends the release of one of this instance's grants that caused an attempt to be
	 * denied.
	 */
	void deniedBy(LockKey key, LockHolder holder) {
		Duration heldFor = holder.heldFor();
		if (heldFor == null || heldFor.compareTo(SUSPICIOUS_AGE) < 0) {
			return;
		}
		long grantedAt = this.ticker.nanos() - heldFor.toNanos();
		synchronized (this) {
			for (Release release : this.latest) {
				if (release.mayEnd(key, holder.token(), grantedAt)) {
					release.triedFor = holder.token();
					this.due.add(release);
				}
			}
		}
		sendDue();
	}

	/** Records that a server has rejected a command as an old master would. */
	synchronized void metOldMaster() {
		this.epoch++;
		this.allDue = true;
		if (this.sending) {
			// Otherwise each rejected resend would cause the next one at once.
			this.retryAt = this.ticker.nanos() + RETRY_NANOS;
		}
	}

	@Override
	public void resumed() {
		synchronized (this) {
			if (!this.subscribed) {
				this.subscribed = true;
				return;
			}
		}
		CompletionStage<?> ignored = resendAll();
	}

	/**
	 * Resends all recent releases, newest first, because the master may have changed.
	 * @return completes when there is nothing left to send
	 */
	CompletionStage<?> resendAll() {
		CompletionStage<?> result;
		synchronized (this) {
			this.epoch++;
			this.allDue = true;
			this.retryAt = this.ticker.nanos();
			this.drained = this.drained.isDone() ? new CompletableFuture<>() : this.drained;
			result = this.drained;
		}
		sendDue();
		return result;
	}

	/**
	 * Sends the releases that are due, unless a resend is in flight or has just failed.
	 */
	void sendDue() {
		// A loop, because recursing on already completed responses would overflow the
		// stack.
		for (List<Release> next = takeDue(); !next.isEmpty(); next = takeDue()) {
			CompletableFuture<?> done = CompletableFuture
				.allOf(next.stream().map(this::repeat).toArray(CompletableFuture<?>[]::new))
				.thenRun(this::sent);
			if (!done.isDone()) {
				CompletionStage<?> ignored = done.thenRun(this::sendDue);
				return;
			}
		}
		CompletableFuture<Boolean> finished;
		synchronized (this) {
			if (this.sending || this.allDue) {
				return;
			}
			finished = this.drained;
		}
		finished.complete(true);
	}

	private synchronized List<Release> takeDue() {
		if (this.sending || this.ticker.nanos() - this.retryAt < 0) {
			return List.of();
		}
		if (this.allDue) {
			this.allDue = false;
			List<Release> earlier = this.due.stream().limit(LIMIT).toList();
			this.due.clear();
			this.latest.stream().takeWhile(this::isRecent).forEach(this.due::add);
			this.due.addAll(earlier);
		}
		List<Release> next = this.due.stream().limit(MAX_IN_FLIGHT).toList();
		next.forEach(this.due::remove);
		this.sending = !next.isEmpty();
		return next;
	}

	private CompletableFuture<?> repeat(Release release) {
		int sentIn = this.epoch;
		return CompletableFuture.completedFuture(release.repetition)
			.thenCompose((repetition) -> repetition.get().thenApply((reply) -> true))
			.exceptionally((ex) -> {
				if (RedisErrors.isRetryable(ex)) {
					failed(release, sentIn);
				}
				return false;
			});
	}

	private synchronized void failed(Release release, int sentIn) {
		if (isRecent(release)) {
			this.due.add(release);
		}
		// Otherwise the failure says nothing about the current master.
		if (sentIn == this.epoch) {
			this.retryAt = this.ticker.nanos() + RETRY_NANOS;
		}
	}

	private synchronized void sent() {
		this.sending = false;
	}

	private boolean isRecent(Release release) {
		return this.activeNanos - release.activeNanos < KEPT_NANOS;
	}

	private static final class Release {

		private final LockKey key;

		private final long token;

		private final Supplier<CompletionStage<?>> repetition;

		private final long respondedAt;

		private final long activeNanos;

		/** The token of the last blocking grant for which this release was resent. */
		private long triedFor = LockStore.ANY_GRANT;

		Release(LockKey key, long token, Supplier<CompletionStage<?>> repetition, long respondedAt, long activeNanos) {
			this.key = key;
			this.token = token;
			this.repetition = repetition;
			this.respondedAt = respondedAt;
			this.activeNanos = activeNanos;
		}

		/**
		 * A denial does not name the owner. A release without a token is therefore tried
		 * once for each grant that is older than it.
		 */
		boolean mayEnd(LockKey lock, long granted, long grantedAt) {
			return (this.token == granted || (this.token == LockStore.ANY_GRANT && this.triedFor != granted
					&& this.respondedAt - grantedAt > 0)) && this.key.equals(lock);
		}

	}

}
