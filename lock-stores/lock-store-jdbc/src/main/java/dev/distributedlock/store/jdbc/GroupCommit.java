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
package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import dev.distributedlock.store.CommandDeadline;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands that wait for a worker together, so that they share their round trips
 * and their commit (group commit; DeWitt et al., 1984). Thread-safe.
 */
final class GroupCommit {

	/*-
	 * A worker takes whatever is waiting when it starts, so no command waits for others to
	 * arrive. If that is a single lock, it runs with its own statements. Repeated renewals of a
	 * lock share one write; otherwise a slow database would get more work the slower it is.
	 *
	 * Commands that a batch has left without a result, and releases of contended locks, run in the
	 * lane of their lock. Only lanes wait for row locks, and each has at most one worker, so a row
	 * that an operator has locked cannot occupy all of them.
	 *
	 * If the database rejects a batch, one lock may be the cause, so the batch is split until
	 * that lock fails alone. The statement itself may also be the cause, which a probe finds out.
	 */

	/** The number of parts into which a failed batch is split. */
	private static final int PARTS = 8;

	private final CommandQueues queues;

	private final AtomicBoolean probing = new AtomicBoolean();

	private final LockRows lockRows;

	private final BatchRows batchRows;

	private final ConnectionWorkers workers;

	private final LockTableCheck check;

	GroupCommit(CommandQueues queues, LockRows lockRows, BatchRows batchRows, ConnectionWorkers workers,
			LockTableCheck check) {
		this.queues = queues;
		this.check = check;
		this.lockRows = lockRows;
		this.batchRows = batchRows;
		this.workers = workers;
	}

	<T> CompletionStage<T> submit(LockCommand<T> command) {
		submitAll(List.of(command));
		return command.response;
	}

	/** Queues all commands before it requests workers for them. */
	void submitAll(List<? extends LockCommand<?>> commands) {
		List<Urgency> batches = new ArrayList<>(1);
		for (LockCommand<?> command : commands) {
			if (!suitsBatch(command)) {
				sendToLane(command);
			}
			else if (this.queues.add(command)) {
				batches.add(command.urgency);
			}
		}
		batches.forEach((urgency) -> new Batch(() -> this.queues.take(urgency)).send(urgency));
	}

	private boolean suitsBatch(LockCommand<?> command) {
		boolean passesOn = command.urgency == Urgency.RELEASE && this.lockRows.isContended(command.id);
		return (command.urgency == Urgency.RENEWAL && !this.batchRows.isRejected())
				|| (this.batchRows.hasGroupCommit() && !passesOn && !this.queues.hasLane(command.id));
	}

	private void sendToLane(LockCommand<?> command) {
		if (this.queues.addToLane(command)) {
			requestWorker(command.id, command.urgency);
		}
	}

	private void requestWorker(String id, Urgency urgency) {
		Batch batch = new Batch(() -> this.queues.takeFromLane(id, urgency));
		batch.lane = id;
		batch.send((urgency == Urgency.RENEWAL) ? Urgency.LANE_RENEWAL : urgency);
	}

	/**
	 * Attempts have callers that cannot wait for several timeouts. Thousands of separate
	 * renewals, however, would overload a database that has only been slow.
	 */
	private void split(List<List<LockCommand<?>>> locks) {
		Urgency urgency = locks.get(0).get(0).urgency;
		if (urgency == Urgency.ATTEMPT || locks.size() <= PARTS || !this.batchRows.hasGroupCommit()) {
			locks.forEach((commands) -> commands.forEach(this::sendToLane));
			return;
		}
		for (int i = 0; i < PARTS; i++) {
			List<List<LockCommand<?>>> part = locks.subList(locks.size() * i / PARTS, locks.size() * (i + 1) / PARTS);
			new Batch(part.stream().flatMap(List::stream).toList()).send(urgency);
		}
	}

	private void probe(Urgency urgency) {
		if (this.batchRows.hasGroupCommit() && this.probing.compareAndSet(false, true)) {
			CommandDeadline.NONE.applyTo(() -> this.workers.call(urgency, (connection) -> {
				this.batchRows.checkStatements(connection);
				return true;
			})).whenComplete((done, failure) -> this.probing.set(false));
		}
	}

	/** Groups commands by lock, in the order of the ids. */
	private static List<List<LockCommand<?>>> byLock(List<LockCommand<?>> commands) {
		Map<String, List<LockCommand<?>>> locks = new TreeMap<>();
		commands.forEach((command) -> locks.computeIfAbsent(command.id, (id) -> new ArrayList<>(1)).add(command));
		return List.copyOf(locks.values());
	}

	/** The commands of one call to a worker, which may run it repeatedly. */
	private final class Batch implements SqlWork<Boolean> {

		private final Supplier<List<LockCommand<?>>> source;

		private @Nullable List<LockCommand<?>> commands;

		/** The lock whose lane the commands occupy. */
		private @Nullable String lane;

		/** Whether one of several locks may have caused the last failure. */
		private boolean rejected;

		Batch(Supplier<List<LockCommand<?>>> source) {
			this.source = source;
		}

		Batch(List<LockCommand<?>> commands) {
			this(() -> commands);
			this.commands = commands;
		}

		void send(Urgency urgency) {
			// Each command keeps its own deadline.
			CommandDeadline.NONE.applyTo(() -> GroupCommit.this.workers.call(urgency, this))
				.whenComplete((done, failure) -> finish(failure));
		}

		private List<LockCommand<?>> commands() {
			if (this.commands == null) {
				this.commands = this.source.get();
			}
			return this.commands;
		}

		@Override
		public int commandCount() {
			return (this.commands != null) ? this.commands.size() : 0;
		}

		@Override
		public boolean hasAttempt() {
			return commands().stream().anyMatch((command) -> command.urgency == Urgency.ATTEMPT);
		}

		@Override
		public Boolean run(Connection connection) throws SQLException {
			this.rejected = false;
			if (hasAttempt()) {
				GroupCommit.this.check.beforeGrant(connection);
			}
			List<List<LockCommand<?>>> locks = byLock(commands().stream().filter(LockCommand::isPending).toList());
			if (locks.isEmpty()) {
				return true;
			}
			String first = locks.get(0).get(0).id;
			if (this.lane != null || (locks.size() == 1 && GroupCommit.this.queues.openLane(first))) {
				this.lane = first;
				GroupCommit.this.lockRows.execute(connection, locks.get(0),
						() -> GroupCommit.this.queues.hasRenewalInLane(first));
				return true;
			}
			try {
				GroupCommit.this.batchRows.execute(connection, locks);
				return true;
			}
			catch (SQLException ex) {
				this.rejected = !SqlProblem.isDisconnect(ex) && SqlProblem.of(ex) != SqlProblem.READ_ONLY;
				throw ex;
			}
		}

		private void finish(@Nullable Throwable failure) {
			List<LockCommand<?>> all = commands();
			String id = this.lane;
			// Before the responses, so that a caller's next command finds no lane.
			if (id != null && !all.isEmpty()) {
				GroupCommit.this.queues.leaveLane(id).forEach((next) -> requestWorker(id, next));
			}
			List<LockCommand<?>> left = new ArrayList<>(0);
			for (LockCommand<?> command : all) {
				if (command.isPending() && (failure == null || this.rejected)) {
					left.add(command);
				}
				else {
					command.respond(failure);
				}
			}
			if (failure != null && !left.isEmpty()) {
				if (!SqlProblem.of(failure).isTemporary()) {
					probe(left.get(0).urgency);
				}
				split(byLock(left));
			}
			else {
				left.forEach(GroupCommit.this::sendToLane);
			}
		}

	}

}
