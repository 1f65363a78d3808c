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
package dev.distributedlock.entities;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.entities.Account.Counter;
import dev.distributedlock.entities.Bank.Row;
import dev.distributedlock.entities.Request.Action;
import dev.distributedlock.entities.Request.Locked;
import dev.distributedlock.entities.Request.Scope;
import dev.distributedlock.entities.Request.Step;
import jakarta.persistence.OptimisticLockException;
import org.hibernate.Session;
import org.hibernate.exception.ConstraintViolationException;

import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs a {@link Request} on new rows. Each change adds another bit to a counter, so the
 * rows show in the end which changes were stored.
 */
final class RequestRun {

	private final Bank bank;

	private final Request request;

	private final Locks locks;

	private final boolean contested;

	private final List<Row> rows = new ArrayList<>();

	/** The committed changes that must be in the rows in the end. */
	private final List<Change> committed = new ArrayList<>();

	/** The changes of the request that it has not committed yet. */
	private final List<Change> uncommitted = new ArrayList<>();

	/** The rows that the request has changed, added or removed since its last commit. */
	private final Set<Integer> written = new HashSet<>();

	private final Set<Integer> loaded = new HashSet<>();

	private final Set<Integer> removed = new HashSet<>();

	private boolean added;

	private int changes;

	private int depth;

	/** Whether a transaction of the caller keeps a lock. */
	private boolean kept;

	private boolean refused;

	private int managed;

	RequestRun(Bank bank, Request request, Locks locks, boolean contested) {
		this.bank = bank;
		this.request = request;
		this.locks = locks;
		this.contested = contested;
		request.mappings()
			.forEach((mapping) -> this.rows
				.add((this.rows.size() < Request.ROWS - 1) ? bank.insert(mapping) : bank.newRow(mapping)));
		Runnable handler = () -> {
			request.steps().forEach(this::perform);
			this.managed = bank.entities.unwrap(Session.class).getStatistics().getEntityCount();
		};
		try {
			if (request.scope() == Scope.VIEW) {
				bank.inView(handler);
			}
			else {
				transaction(handler);
			}
		}
		// A key is violated if both sides insert the row of a secondary table.
		catch (OptimisticLockingFailureException | OptimisticLockException | DataIntegrityViolationException
				| ConstraintViolationException ex) {
			this.refused = true;
		}
	}

	/** Describes what the request has stored and loaded. */
	String outcome() {
		return (this.refused ? "refused" : this.managed + " entities") + this.rows.stream()
			.map((row) -> this.bank.<String>stored(row,
					(account) -> account.get(Counter.CENTS) + " " + account.get(Counter.POINTS) + " "
							+ new TreeSet<>(account.tags())))
			.toList();
	}

	/** Returns the committed changes that are not in their rows. */
	List<Change> lostChanges() {
		return this.committed.stream().filter((change) -> {
			Long value = this.bank.stored(this.rows.get(change.row), (Account account) -> account.get(change.counter));
			return (value != null) ? (value & change.bit) == 0 : !this.removed.contains(change.row);
		}).toList();
	}

	private void perform(Step step) {
		if (step instanceof Locked locked) {
			lock(locked);
		}
		else if (step instanceof Action action) {
			switch (action.verb()) {
				case RIVAL -> rival(action);
				case FLUSH -> flush();
				case ADD -> add(action.row());
				default -> {
					if (exists(action.row())) {
						use(action, this.rows.get(action.row()));
					}
				}
			}
		}
	}

	private boolean exists(int row) {
		return !this.removed.contains(row) && (row < Request.ROWS - 1 || this.added);
	}

	private void add(int row) {
		if (!this.added) {
			this.added = true;
			this.written.add(row);
			this.loaded.add(row);
			this.bank.bound().persist(this.rows.get(row).create());
		}
	}

	private void use(Action action, Row row) {
		switch (action.verb()) {
			case REFER -> this.bank.entities.getReference(row.type(), row.id());
			case QUERY -> query(action.row(), row);
			case READ -> find(action.row());
			case CHANGE -> change(action);
			case TAG -> {
				find(action.row()).tags().add("tag " + this.changes++);
				this.written.add(action.row());
			}
			case REFRESH -> {
				flush();
				excuseOlderSnapshot(action.row());
				this.bank.entities.refresh(find(action.row()));
			}
			case REMOVE -> {
				this.bank.bound().remove(find(action.row()));
				this.removed.add(action.row());
				this.written.add(action.row());
			}
			default -> throw new IllegalArgumentException(action.toString());
		}
	}

	private Account find(int row) {
		if (this.loaded.add(row)) {
			excuseOlderSnapshot(row);
		}
		return this.bank.find(this.rows.get(row));
	}

	private void query(int index, Row row) {
		if (this.depth == 0 && this.request.scope() == Scope.TRANSACTION) {
			flush();
		}
		if (this.loaded.add(index)) {
			excuseOlderSnapshot(index);
		}
		this.bank.entities.createQuery("from " + row.type().getSimpleName() + " e where id(e) = ?1", row.type())
			.setParameter(1, row.id())
			.getResultList();
	}

	private void change(Action action) {
		Change change = new Change(action.row(), action.counter(), 1L << this.changes++, false, this.depth > 0);
		find(action.row()).add(change.counter, change.bit);
		this.uncommitted.add(change);
		this.written.add(action.row());
	}

	private void rival(Action action) {
		// The bit is used in any case, so that a run without rivals has the same values.
		Change change = new Change(action.row(), action.counter(), 1L << this.changes++, true, true);
		boolean mayBeLocked = this.written.contains(action.row())
				&& (this.request.scope() == Scope.TRANSACTION || action.row() == Request.ROWS - 1);
		if (this.contested && !this.kept && !mayBeLocked && exists(action.row())) {
			this.bank.rival(this.rows.get(action.row()), (account) -> account.add(change.counter, change.bit));
			this.committed.add(change);
		}
	}

	private void flush() {
		if (this.depth == 0 && !this.kept) {
			// No lock protects this write. Some entities are dirty in every flush.
			this.committed.removeIf((change) -> change.byRival && (this.written.contains(change.row)
					|| this.request.mappings().get(change.row).equals("Documented")));
			this.written.addAll(this.loaded);
		}
		transaction(this.bank.entities::flush);
	}

	/** MySQL returns the data as of the first query of the caller's transaction. */
	private void excuseOlderSnapshot(int row) {
		if (this.kept && this.bank.isMySql()) {
			this.committed.removeIf((change) -> change.byRival && change.row == row);
		}
	}

	private void lock(Locked locked) {
		// Nor does a lock protect a column that the request has changed before it.
		this.uncommitted.stream()
			.filter((own) -> !own.locked)
			.forEach((own) -> this.committed
				.removeIf((change) -> change.byRival && change.row == own.row && change.counter == own.counter));
		Object key = (locked.key() >= 0) ? this.rows.get(locked.key()).number() : "natural";
		Runnable body = () -> transaction(() -> {
			this.depth++;
			this.kept = this.request.scope() == Scope.TRANSACTION;
			if (this.locks == Locks.REFRESHING) {
				this.loaded.stream()
					.filter((row) -> row < Request.ROWS - 1 && exists(row))
					.forEach((row) -> this.bank.entities.refresh(find(row)));
			}
			locked.body().forEach(this::perform);
			this.depth--;
		});
		if (this.locks != Locks.LIBRARY) {
			body.run();
			return;
		}
		switch (locked.style()) {
			case ANNOTATION -> this.bank.service.withLease(key, body);
			case IN_TRANSACTION -> this.bank.service.inTransaction(key, body);
			case OPERATIONS -> this.bank.bean(LockOperations.class).execute(LockRequest.of("code", key), (lease) -> {
				body.run();
				return true;
			});
		}
	}

	private void transaction(Runnable work) {
		this.bank.inTransaction(() -> {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					RequestRun.this.committed.addAll(RequestRun.this.uncommitted);
					RequestRun.this.uncommitted.clear();
					RequestRun.this.written.clear();
				}

			});
			work.run();
		});
	}

	/** What happens where the request takes a lock. */
	enum Locks {

		LIBRARY,

		/** Nothing, as with a lock that knows nothing about JPA. */
		PLAIN,

		/** A planted bug: all entities are refreshed. */
		REFRESHING

	}

	record Change(int row, Counter counter, long bit, boolean byRival, boolean locked) {
	}

}
