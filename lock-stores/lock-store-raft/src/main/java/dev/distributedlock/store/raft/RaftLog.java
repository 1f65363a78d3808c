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
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.log.ReplicatedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of the peers, as a {@link ReplicatedLog} of one partition. This instance reads
 * the entries that its own replica applies.
 */
final class RaftLog implements ReplicatedLog {

	private static final Logger logger = LoggerFactory.getLogger(RaftLog.class);

	private static final long CLOSE_MILLIS = 5_000;

	private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final RaftLockStoreOptions options;

	private final InstantSource clock;

	private final long snapshotEntries;

	/** Starts and stops the peer, because both operations block. */
	private final ThreadPoolExecutor lifecycle = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), new DaemonThreads("distributed-lock-raft"));

	private final LeaderClient client;

	private volatile @Nullable EmbeddedPeer peer;

	private final Ticker ticker = Ticker.system();

	private final AtomicLong lookedAt = new AtomicLong(this.ticker.nanos());

	RaftLog(RaftLockStoreOptions options) {
		this(options, steadyClock(InstantSource.system(), Ticker.system()), RatisSettings.SNAPSHOT_ENTRIES);
	}

	RaftLog(RaftLockStoreOptions options, InstantSource clock, long snapshotEntries) {
		this.options = options;
		this.clock = clock;
		this.snapshotEntries = snapshotEntries;
		this.lifecycle.allowCoreThreadTimeOut(true);
		this.client = new LeaderClient(options);
	}

	/**
	 * Returns a clock that starts with the current time and ignores adjustments of the
	 * system clock, which could end leases early.
	 */
	static InstantSource steadyClock(InstantSource time, Ticker ticker) {
		Instant start = time.instant();
		long startNanos = ticker.nanos();
		return () -> start.plusNanos(ticker.nanos() - startNanos);
	}

	@Override
	public int partitions() {
		return 1;
	}

	@Override
	public CompletionStage<?> append(int partition, byte[] record) {
		CompletionStage<?> sent = this.client.send(record);
		CompletionStage<?> ignored = sent.whenComplete((reply, failure) -> lookAfterPeer(failure != null));
		return sent;
	}

	/** Repairs or stops the peer if necessary. Runs only while entries are being sent. */
	private void lookAfterPeer(boolean failed) {
		EmbeddedPeer started = this.peer;
		long now = this.ticker.nanos();
		long last = this.lookedAt.get();
		if (started != null && now - last > POLL_NANOS && this.lookedAt.compareAndSet(last, now)) {
			this.lifecycle.execute(() -> {
				// Checks that were delayed must not run back to back.
				if (this.lookedAt.get() != now) {
					return;
				}
				try {
					started.endIfStuck();
					if (failed) {
						started.reconnect();
					}
				}
				catch (IOException ex) {
					logger.debug("The Raft peer of this instance has stopped", ex);
				}
			});
		}
	}

	@Override
	public void follow(int partition, Follower follower) {
		this.lifecycle.execute(() -> {
			try {
				EmbeddedPeer created = new EmbeddedPeer(this.options, this.snapshotEntries,
						new LockReplica(follower, this.clock));
				this.peer = created;
				created.start();
			}
			catch (IOException | RuntimeException | Error ex) {
				follower.stop(RaftFailure.ofStart(this.options, ex));
			}
		});
	}

	/**
	 * {@inheritDoc} Does nothing, because each peer takes its own snapshots. See
	 * {@link LockReplica#takeSnapshot}.
	 */
	@Override
	public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
		return CompletableFuture.completedStage(null);
	}

	@Override
	public Map<String, Object> details() {
		EmbeddedPeer started = this.peer;
		return (started != null) ? started.details() : Map.of();
	}

	/**
	 * {@inheritDoc} Waits for a limited time only, because a peer may wait for others
	 * that are unavailable.
	 */
	@Override
	public void close() {
		this.lifecycle.execute(this::end);
		this.lifecycle.shutdown();
		try {
			if (!this.lifecycle.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
				logger.warn("The peer of this instance did not stop within {} ms and was abandoned", CLOSE_MILLIS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void end() {
		EmbeddedPeer started = this.peer;
		try (this.client) {
			if (started != null) {
				started.close();
			}
		}
		catch (IOException ex) {
			logger.debug("The peer of this instance could not be closed", ex);
		}
	}

}
