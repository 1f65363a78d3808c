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
package dev.distributedlock.store.rabbitmq;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import com.rabbitmq.stream.BackOffDelayPolicy;
import com.rabbitmq.stream.ByteCapacity;
import com.rabbitmq.stream.Constants;
import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.EnvironmentBuilder;
import com.rabbitmq.stream.StreamDoesNotExistException;
import com.rabbitmq.stream.StreamException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.log.LogReader;
import dev.distributedlock.store.log.ReplicatedLog;
import dev.distributedlock.store.rabbitmq.StreamPublisher.Outgoing;
import dev.distributedlock.store.rabbitmq.StreamSnapshots.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * The stream as a {@link ReplicatedLog} of one partition.
 */
final class StreamLog implements ReplicatedLog {

	/*-
	 * A stream is truncated at its beginning by size, never by age. If nothing has been
	 * written to a log for a week, its newest snapshot is a week old, and the entries
	 * after it are still needed.
	 */

	private static final ByteCapacity SEGMENT = ByteCapacity.MB(20);

	private static final ByteCapacity LENGTH = ByteCapacity.MB(200);

	private static final String SETTINGS = "max-length-bytes=" + LENGTH.toBytes()
			+ " and stream-max-segment-size-bytes=" + SEGMENT.toBytes();

	private static final Duration HEARTBEAT = Duration.ofSeconds(5);

	private static final Duration MAX_RPC = Duration.ofSeconds(5);

	private static final Duration RECOVERY = Duration.ofMillis(200);

	private static final long NUDGE_MILLIS = 500;

	private static final int MAX_NUDGES = 20;

	private static final long CLOSE_MILLIS = 3_000;

	private final RabbitLockStoreOptions options;

	private final LeaderEpochs epochs = new LeaderEpochs();

	private final Environment environment;

	private final StreamPublisher publisher;

	private final EntrySender<Outgoing> sender;

	private final StreamSnapshots snapshots;

	private final LogReader reader;

	/** Marks of snapshots that belong to a log which this one has replaced. */
	private final Set<Mark> foreign = new HashSet<>();

	/** An entry of this log that was found in the place of such a mark. */
	private @Nullable Mark present;

	private volatile @Nullable Follower follower;

	private volatile @Nullable StreamTail tail;

	/**
	 * The entry after a gap. The client may have dropped entries once, but not twice.
	 */
	private @Nullable Mark gap;

	/** The last entry that was delivered. Used only by the reader thread. */
	private @Nullable Mark last;

	StreamLog(EnvironmentBuilder client, RabbitLockStoreOptions options) {
		this.options = options;
		Duration timeout = options.responseTimeout();
		this.environment = client.lazyInitialization(true)
			.chunkChecksum(this.epochs)
			.requestedHeartbeat(HEARTBEAT)
			.rpcTimeout((timeout.compareTo(MAX_RPC) < 0) ? timeout : MAX_RPC)
			.recoveryBackOffDelayPolicy(BackOffDelayPolicy.fixed(RECOVERY))
			.topologyUpdateBackOffDelayPolicy(BackOffDelayPolicy.fixedWithInitialDelay(RECOVERY, RECOVERY))
			.build();
		this.publisher = new StreamPublisher(this.environment, timeout);
		this.sender = new EntrySender<>("RabbitMQ", this.publisher, Ticker.system(), timeout);
		this.snapshots = new StreamSnapshots(this.environment, this.publisher, options.snapshotStream());
		this.reader = new LogReader("RabbitMQ", this.sender, this::read);
	}

	@Override
	public int partitions() {
		return 1;
	}

	@Override
	public CompletionStage<?> append(int partition, byte[] record) {
		return this.sender.send(new Outgoing(this.options.stream(), record));
	}

	@Override
	public void follow(int partition, Follower follower) {
		this.follower = follower;
		this.reader.start();
	}

	private void read() throws InterruptedException {
		try {
			createStreams();
			Mark resumed = this.last;
			Mark start = (resumed != null) ? resumed : restore();
			follow(start, resumed != null);
		}
		catch (StreamDoesNotExistException ex) {
			throw LockStoreException.nonRetryable("The stream '" + this.options.stream() + "' or '"
					+ this.options.snapshotStream() + "' does not exist. Create both with " + SETTINGS
					+ ", or set distributed-lock.rabbitmq.create-streams=true", ex);
		}
		catch (InterruptedException ex) {
			throw ex;
		}
		// Also catches undeclared checked exceptions, for example from an AddressResolver
		// written in Kotlin.
		catch (Exception ex) {
			throw StreamFailure.of("RabbitMQ streams cannot be used", ex);
		}
	}

	private void createStreams() {
		if (this.options.createStreams()) {
			create(this.options.stream());
			create(this.options.snapshotStream());
		}
	}

	private void create(String stream) {
		try {
			this.environment.streamCreator()
				.stream(stream)
				.maxLengthBytes(LENGTH)
				.maxSegmentSizeBytes(SEGMENT)
				.create();
		}
		catch (StreamException ex) {
			if (ex.getCode() != Constants.RESPONSE_CODE_PRECONDITION_FAILED) {
				throw ex;
			}
			throw LockStoreException.nonRetryable("The stream '" + stream + "' exists with settings other than "
					+ SETTINGS + ". Delete it while no instance is running, or set "
					+ "distributed-lock.rabbitmq.create-streams=false if it never deletes entries by age", ex);
		}
	}

	/** Restores the latest snapshot, and returns the entry after which to start. */
	private @Nullable Mark restore() throws InterruptedException {
		Snapshot newest = this.snapshots.load(this::isForeign);
		follower().restore((newest != null) ? newest.state() : null);
		return (newest != null) ? newest.mark() : null;
	}

	/**
	 * Returns whether a snapshot belongs to another log. Most are recognized together,
	 * because there may be thousands, and looking one up in the log is slow.
	 */
	private boolean isForeign(Mark mark) {
		return this.foreign.contains(mark) || (this.present != null && mark.contradicts(this.present));
	}

	private void follow(@Nullable Mark start, boolean resumed) throws InterruptedException {
		try (StreamTail current = new StreamTail(follower(), this.epochs, start)) {
			this.tail = current;
			current.open(this.environment.consumerBuilder().stream(this.options.stream()));
			awaitBegin(current);
			boolean begun = !current.isEnded();
			if (begun) {
				if (this.present != null) {
					this.reader.replaced();
					this.present = null;
				}
				this.reader.followed();
				current.awaitEnd();
			}
			Mark unexpected = current.unexpected();
			this.last = (unexpected != null) ? null : current.last();
			if (unexpected == null && !begun) {
				throw LockStoreException.retryable("The connection to RabbitMQ was lost");
			}
			if (unexpected != null && !resumed) {
				if (!begun && start != null && unexpected.position() <= start.position()) {
					this.foreign.add(start);
					// Otherwise, a replica may only lack the latest entries of this log.
					if (start.contradicts(unexpected)) {
						this.present = unexpected;
					}
				}
				else if (unexpected.equals(this.gap)) {
					throw missing(unexpected);
				}
				this.gap = unexpected;
			}
		}
	}

	private void awaitBegin(StreamTail current) throws InterruptedException {
		for (int nudge = 0; nudge < MAX_NUDGES; nudge++) {
			// A log that ends before the mark delivers nothing until an entry is written.
			this.publisher.send(new Outgoing(this.options.stream(), new byte[0]));
			if (current.awaitBegin(NUDGE_MILLIS)) {
				return;
			}
		}
		throw LockStoreException.retryable("The stream '" + this.options.stream()
				+ "' returns no entries, not even those just written. The stream client's log may show why");
	}

	private LockStoreException missing(Mark next) {
		return LockStoreException.nonRetryable("Entries before offset " + next.position() + " of the stream '"
				+ this.options.stream() + "' were deleted, and no snapshot covers them. Stop all instances, delete the "
				+ "streams '" + this.options.stream() + "' and '" + this.options.snapshotStream()
				+ "', and let the store create them");
	}

	private Follower follower() {
		return Objects.requireNonNull(this.follower);
	}

	/** {@inheritDoc} Called while the entry at that position is delivered. */
	@Override
	public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
		StreamTail current = this.tail;
		Mark mark = (current != null) ? current.last() : null;
		return (mark != null && mark.position() == position)
				? this.snapshots.save(this.sender, new Snapshot(mark, snapshot))
				: CompletableFuture.completedStage(null);
	}

	@Override
	public Map<String, Object> details() {
		return Map.of("stream", this.options.stream());
	}

	/**
	 * {@inheritDoc} Waits for a limited time only, because the client closes its
	 * connections one node at a time and waits for each response.
	 */
	@Override
	public void close() {
		this.sender.close();
		this.reader.close();
		Thread ending = new DaemonThreads("distributed-lock-rabbitmq-close").newThread(this.environment::close);
		ending.start();
		try {
			ending.join(CLOSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
