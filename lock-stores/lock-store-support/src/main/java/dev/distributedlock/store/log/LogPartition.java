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
package dev.distributedlock.store.log;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.log.Decisions.Lost;
import dev.distributedlock.store.log.Decisions.Response;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Release;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This instance's replica of a partition. Sends commands, applies the entries of the log,
 * and matches the results to the commands. Thread-safe.
 */
final class LogPartition implements ReplicatedLog.Follower {

	private static final Logger logger = LoggerFactory.getLogger(LogPartition.class);

	/**
	 * Keeps the idle time below the time for which a session is remembered; see
	 * {@link Sessions#FORGET_MILLIS}.
	 */
	static final int MAX_IDLE = 100;

	private final int number;

	private final UUID session;

	private final ReplicatedLog log;

	private final Messages messages;

	private final PendingResponses pending;

	private final PartitionCountCheck greeting;

	/** The owners of this session that were denied and are waiting. */
	private final Set<String> waiting = ConcurrentHashMap.newKeySet();

	/**
	 * Guards the numbering of entries, so that their numbers have the same order as in
	 * the log.
	 */
	private final Object order = new Object();

	@GuardedBy("order")
	private long lastNumber;

	/** How many times nothing was sent between two calls of {@link #writeIfNeeded()}. */
	@GuardedBy("order")
	private int idle;

	/** Used only by the thread that applies entries. */
	private LockStateMachine machine = new LockStateMachine();

	/**
	 * Grants of this session that are missing from the restored state. Later entries may
	 * contain them, so their loss is certain only when an entry sent after the restore
	 * has been read back. Changed only by the thread that applies entries.
	 */
	private final Set<Lost> doubtful = ConcurrentHashMap.newKeySet();

	private long doubtfulUntil;

	/**
	 * The failure that left an entry partially applied: the state machine must not be
	 * used until it is restored. Used only by the thread that applies entries.
	 */
	private @Nullable Throwable torn;

	private volatile int size;

	private volatile boolean hasHeader;

	/** Whether no entry was applied since the last {@link #writeIfNeeded()}. */
	private volatile boolean silent;

	private volatile @Nullable LockStoreException failure;

	/**
	 * The failure caused by a later version. It is cleared by the next state that can be
	 * read. Used only by the thread that applies entries.
	 */
	private @Nullable LockStoreException unreadable;

	/**
	 * The number of consecutive snapshots that could not be stored. Used only by the
	 * message thread.
	 */
	private int unkept;

	LogPartition(int number, UUID session, ReplicatedLog log, Messages messages, PendingResponses pending,
			PartitionCountCheck greeting) {
		this.number = number;
		this.session = session;
		this.log = log;
		this.messages = messages;
		this.pending = pending;
		this.greeting = greeting;
	}

	/**
	 * Sends a command. The responses are available when this instance has read the entry
	 * back.
	 */
	CompletionStage<List<Response>> send(LogCommand command) {
		CompletableFuture<List<Response>> response;
		CompletionStage<?> appended;
		long mine;
		synchronized (this.order) {
			if (this.failure != null) {
				return CompletableFuture.failedStage(this.failure);
			}
			mine = ++this.lastNumber;
			this.idle = 0;
			response = this.pending.expect(mine);
			appended = append(List.of(), new Numbered(this.session, mine, command));
		}
		failUnlessTaken(mine, appended);
		return response;
	}

	/**
	 * Sends a command again that had no effect. An instance learns only from the log
	 * which headers it needs, and its first commands are sent before it has read it.
	 */
	private void resend(List<byte[]> headers, Numbered skipped) {
		CompletionStage<?> appended;
		synchronized (this.order) {
			if (!this.pending.isExpected(skipped.number())) {
				return;
			}
			appended = append(headers, skipped);
		}
		failUnlessTaken(skipped.number(), appended);
	}

	private void failUnlessTaken(long number, CompletionStage<?> appended) {
		appended.whenComplete((taken, failed) -> {
			if (failed != null) {
				this.pending.fail(number, notTaken(failed));
			}
		});
	}

	private CompletionStage<?> append(List<byte[]> sessionHeaders, Numbered numbered) {
		try {
			if (!this.hasHeader) {
				// If one is lost, the command has no effect and is sent again.
				for (byte[] header : sessionHeaders.isEmpty() ? List.of(LogCodec.header()) : sessionHeaders) {
					CompletionStage<?> ignored = this.log.append(this.number, header);
				}
			}
			return this.log.append(this.number, LogCodec.encode(numbered));
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedStage(ex);
		}
	}

	private static LockStoreException notTaken(Throwable failed) {
		Throwable cause = Futures.unwrap(failed);
		return (cause instanceof LockStoreException known) ? known
				: LockStoreException.retryable("The log did not confirm an entry: " + cause.getMessage(), cause);
	}

	/**
	 * Returns whether an owner is known to be in the queue, so that its attempt is a
	 * retry.
	 */
	boolean isWaiting(String owner) {
		return this.waiting.contains(owner);
	}

	/** Notes that an owner is no longer waiting. */
	void forget(String owner) {
		this.waiting.remove(owner);
	}

	int number() {
		return this.number;
	}

	/** Returns whether this partition has stopped serving locks. */
	boolean isStopped() {
		return this.failure != null;
	}

	/** Returns the number of locks that are held or waited for. */
	int size() {
		return this.size;
	}

	/**
	 * Writes an entry if grants are in doubt, or if there are locks and no entry was
	 * applied since the last call. Leases expire only when an entry is applied, and the
	 * time between one leader's last entry and the next leader's first entry does not
	 * count. Also writes an entry periodically, so that the other instances know this
	 * session and the version that it supports.
	 */
	void writeIfNeeded() {
		boolean idle;
		synchronized (this.order) {
			idle = ++this.idle > MAX_IDLE;
		}
		if (idle || !this.doubtful.isEmpty() || (this.silent && this.size > 0)) {
			CompletionStage<?> ignored = send(ListLocks.NONE);
		}
		this.silent = true;
	}

	@Override
	public void apply(long position, long epoch, long millis, byte[] record) {
		this.silent = false;
		stopIfTorn();
		if (this.failure != null) {
			return;
		}
		Decisions decisions;
		try {
			decisions = this.machine.apply(position, epoch, millis, record);
		}
		catch (LockStoreException ex) {
			this.unreadable = (this.failure == null) ? ex : this.unreadable;
			stop(ex);
			return;
		}
		catch (RuntimeException | Error ex) {
			// Set first, because there may not be enough memory to stop the partition
			// now.
			this.torn = ex;
			stopIfTorn();
			return;
		}
		try {
			this.size = this.machine.size();
			this.hasHeader = this.machine.hasHeader();
			publish(decisions);
			Numbered skipped = decisions.skipped();
			if (skipped != null && isMine(skipped)) {
				List<byte[]> headers = this.machine.missingHeaders();
				this.messages.run(() -> resend(headers, skipped));
			}
			if (decisions.isSnapshotDue() && isMine(decisions.command())) {
				CompletionStage<?> ignored = this.log.keep(this.number, position, this.machine.snapshot())
					.whenComplete((kept, ex) -> this.messages.run(() -> kept(ex)));
			}
		}
		catch (RuntimeException | Error ex) {
			// The state is complete: owners retry if a response or a message is
			// missing, and the next snapshot replaces this one.
			logger.warn("A response, a message or a snapshot of partition {} was lost", this.number, ex);
		}
	}

	/** A single failed snapshot is tolerated, because the next one replaces it. */
	private void kept(@Nullable Throwable failure) {
		if (failure != null && ++this.unkept == 2) {
			logger.warn("Snapshots of partition {} cannot be stored, so the lock log grows, or loses entries that "
					+ "new instances need", this.number, failure);
		}
		else if (failure == null && this.unkept > 0) {
			if (this.unkept > 1) {
				logger.info("Snapshots of partition {} can be stored again", this.number);
			}
			this.unkept = 0;
		}
	}

	private void stopIfTorn() {
		if (this.torn != null && this.failure == null) {
			stop(LockStoreException.nonRetryable("The replica of this instance could not apply an entry of partition "
					+ this.number + ". Restart the instance", this.torn));
		}
	}

	private boolean isMine(@Nullable Numbered command) {
		return command != null && command.session().equals(this.session);
	}

	private void publish(Decisions decisions) {
		decisions.lost().stream().filter((loss) -> !wasPublished(loss)).forEach(this::publish);
		decisions.granted().stream().filter((grant) -> grant.session().equals(this.session)).forEach((granted) -> {
			forget(granted.owner());
			// Before all partitions have agreed, the owner detects the grant by retrying
			// its attempt.
			if (this.greeting.isAccepted()) {
				Grant grant = new Grant(granted.key(), granted.owner(), granted.acquired(), granted.lease());
				this.messages.publish((listener) -> listener.granted(grant));
			}
		});
		Numbered command = decisions.command();
		if (command != null && isMine(command)) {
			if (!this.doubtful.isEmpty() && command.number() > this.doubtfulUntil) {
				this.doubtful.removeAll(this.machine.heldBy(this.session));
				this.doubtful.forEach(this::publish);
				this.doubtful.clear();
			}
			noteWaiters(command.command(), decisions.responses());
			this.pending.respond(command.number(), (command.command() instanceof ListLocks list)
					? List.of(Response.of(this.machine.list(list))) : List.copyOf(decisions.responses()));
		}
	}

	/**
	 * Returns whether a loss was already reported before the state was restored, because
	 * its owner was granted the lock again after it.
	 */
	private boolean wasPublished(Lost loss) {
		return this.doubtful.stream()
			.anyMatch((grant) -> grant.owner().equals(loss.owner()) && grant.token() > loss.token());
	}

	private void publish(Lost loss) {
		if (loss.session().equals(this.session)) {
			this.messages.publish((listener) -> {
				if (loss.revoked()) {
					listener.revoked(loss.key(), loss.owner());
				}
				else {
					listener.lost(loss.key(), loss.owner());
				}
			});
		}
	}

	private void noteWaiters(LogCommand command, List<Response> responses) {
		if (command instanceof Attempts attempts) {
			for (int i = 0; i < responses.size(); i++) {
				AcquireCommand attempt = attempts.attempts().get(i);
				if (attempt.waiting() && !(responses.get(i).result() instanceof Acquired)) {
					this.waiting.add(attempt.owner());
				}
				else {
					forget(attempt.owner());
				}
			}
		}
		else if (command instanceof Release release) {
			// Its attempt may have been applied after the engine had abandoned it.
			forget(release.owner());
		}
	}

	@Override
	public void restore(byte @Nullable [] snapshot) {
		List<Lost> before = this.machine.heldBy(this.session);
		try {
			this.machine = (snapshot != null) ? LockStateMachine.restored(snapshot) : new LockStateMachine();
		}
		catch (LockStoreException ex) {
			this.unreadable = (this.failure == null) ? ex : this.unreadable;
			stop(ex);
			throw ex;
		}
		synchronized (this.order) {
			this.failure = (this.failure != this.unreadable) ? this.failure : null;
		}
		this.torn = null;
		this.size = this.machine.size();
		this.hasHeader = this.machine.hasHeader();
		this.doubtful.addAll(before);
		this.doubtful.removeAll(this.machine.heldBy(this.session));
		if (!this.doubtful.isEmpty()) {
			synchronized (this.order) {
				this.doubtfulUntil = this.lastNumber;
			}
			this.messages.run(this::writeIfNeeded);
		}
		// Places in the queue may also be lost, and grants may have been missed.
		this.waiting.clear();
		this.greeting.forget();
		this.messages.publish((listener) -> listener.resumed());
	}

	@Override
	public byte[] snapshot() {
		stopIfTorn();
		if (this.failure != null) {
			throw this.failure;
		}
		return this.machine.snapshot();
	}

	@Override
	public void stop(LockStoreException failure) {
		synchronized (this.order) {
			if (this.failure != null) {
				return;
			}
			this.failure = failure;
		}
		if (!failure.isRetryable()) {
			logger.error("Locks of partition {} are no longer served: {}", this.number, failure.getMessage(),
					failure.getCause());
		}
		this.pending.failAll(failure);
	}

}
