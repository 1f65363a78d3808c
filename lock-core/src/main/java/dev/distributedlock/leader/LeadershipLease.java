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
package dev.distributedlock.leader;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.internal.call.LeaseReports;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a leadership for code that runs under it.
 */
// The election closes its lease when the leadership ends. For code that is still running,
// the lock is lost then, not released: another instance may lead already. Its listeners
// are kept here because the registry forgets those of a closed lease.
final class LeadershipLease implements LockLease, LeaseEnding, LeaseReports {

	private final LockLease lock;

	private final Executor thread;

	private final Queue<Consumer<LockLostEvent>> lossListeners = new ConcurrentLinkedQueue<>();

	private volatile @Nullable LockLostEvent loss;

	private volatile boolean resigned;

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	/** The threads with calls in progress under this lease. */
	private final Map<Thread, Integer> working = new ConcurrentHashMap<>();

	/**
	 * Creates a lease.
	 * @param lock the lease of the election
	 * @param thread calls listeners
	 */
	LeadershipLease(LockLease lock, Executor thread) {
		this.lock = lock;
		this.thread = thread;
	}

	/** Returns the lease of the election. */
	LockLease lock() {
		return this.lock;
	}

	/** Ends the leadership, but keeps its lock. */
	void resign() {
		this.resigned = true;
	}

	boolean leads() {
		return !this.resigned && isValid();
	}

	/** Records that the current thread uses this lease until the scope is closed. */
	LockContext.Scope working(LockContext.Scope scope) {
		Thread worker = Thread.currentThread();
		this.working.merge(worker, 1, Integer::sum);
		return () -> {
			scope.close();
			this.working.computeIfPresent(worker, (key, calls) -> (calls > 1) ? calls - 1 : null);
		};
	}

	/**
	 * Returns whether this lease is in use by a thread that can still finish its call.
	 */
	boolean isUsedBeside(@Nullable Thread closing) {
		return this.working.keySet()
			.stream()
			.anyMatch((worker) -> worker != closing && !DaemonThreads.isExiting(worker));
	}

	@Override
	public LockKey key() {
		return this.lock.key();
	}

	@Override
	public String name() {
		return this.lock.name();
	}

	@Override
	public long token() {
		return this.lock.token();
	}

	@Override
	public boolean isValid() {
		return this.lock.isValid();
	}

	@Override
	public void ensureValid() {
		if (!isValid()) {
			throw new LockLostException("This instance no longer leads '" + name() + "'", null, name());
		}
	}

	@Override
	public Duration remaining() {
		return this.lock.remaining();
	}

	@Override
	public void extend(Duration leaseTime) {
		ensureValid();
		this.lock.extend(leaseTime);
	}

	@Override
	public void onLost(Consumer<LockLostEvent> listener) {
		this.lossListeners.add(Objects.requireNonNull(listener, "'listener' must not be null"));
		if (!isValid()) {
			lost(Reason.EXPIRED);
		}
	}

	/** Notifies listeners, each of them once. Only the first reason counts. */
	void lost(Reason reason) {
		LockLostEvent known = this.loss;
		LockLostEvent event = (known != null) ? known : new LockLostEvent(name(), key(), token(), reason);
		this.loss = event;
		for (Consumer<LockLostEvent> next = this.lossListeners.poll(); next != null; next = this.lossListeners.poll()) {
			Consumer<LockLostEvent> listener = next;
			this.thread.execute(() -> listener.accept(event));
		}
	}

	@Override
	public void staleWrite(StaleTokenException rejection) {
		LeaseReports.of(this.lock).staleWrite(rejection);
	}

	@Override
	public Map<String, String> mdc() {
		return LeaseReports.of(this.lock).mdc();
	}

	/** Does not end the leadership. */
	@Override
	public void close() {
		ensureValid();
	}

	@Override
	public void releaseUnused() {
		close();
	}

	/** Ends the leadership and releases its lock. */
	void end() {
		Reason reason = isValid() ? Reason.SHUTDOWN : Reason.EXPIRED;
		CompletionStage<Void> closed = this.lock.closeAsync();
		lost(reason);
		var ignored = closed.whenComplete((done, failure) -> this.released.complete(null));
	}

	/** Completed when the release has finished. */
	CompletableFuture<Void> released() {
		return this.released;
	}

}
