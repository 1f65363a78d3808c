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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

/**
 * Locks nothing and has no cost of its own, so that only the cost of the advice and of
 * listeners remains.
 */
final class FreeLockRegistry implements LockRegistry {

	// Constant, because a real registry reads the clock with or without listeners.
	private static final Duration WAITED = Duration.ofNanos(1_500);

	private static final Duration HELD = Duration.ofMillis(1);

	private static final LockLease LEASE = new FreeLease(LockRequest.of("free"), List.of());

	private final List<LockListener> listeners;

	FreeLockRegistry(LockListener... listeners) {
		this.listeners = List.of(listeners);
	}

	@Override
	public LockLease acquire(LockRequest request) {
		return (this.listeners.isEmpty()) ? LEASE : told(request);
	}

	private LockLease told(LockRequest request) {
		LockLease lease = new FreeLease(request, this.listeners);
		for (LockListener listener : this.listeners) {
			listener.acquired(lease, WAITED, LockListener.Origin.STORE);
		}
		return lease;
	}

	@Override
	public Optional<LockLease> tryAcquire(LockRequest request) {
		return Optional.of(acquire(request));
	}

	@Override
	public CompletionStage<LockLease> acquireAsync(LockRequest request) {
		return CompletableFuture.completedFuture(acquire(request));
	}

	private static final class FreeLease implements LockLease {

		private final LockRequest request;

		private final List<LockListener> listeners;

		FreeLease(LockRequest request, List<LockListener> listeners) {
			this.request = request;
			this.listeners = listeners;
		}

		@Override
		public LockKey key() {
			return this.request.key();
		}

		@Override
		public String name() {
			return this.request.name();
		}

		@Override
		public long token() {
			return 1;
		}

		@Override
		public boolean isValid() {
			return true;
		}

		@Override
		public void ensureValid() {
		}

		@Override
		public Duration remaining() {
			return Duration.ofDays(1);
		}

		@Override
		public void extend(Duration leaseTime) {
		}

		@Override
		public void onLost(Consumer<LockLostEvent> listener) {
		}

		@Override
		public void close() {
			for (LockListener listener : this.listeners) {
				listener.ended(this, HELD, LockListener.Outcome.RELEASED);
			}
		}

	}

}
