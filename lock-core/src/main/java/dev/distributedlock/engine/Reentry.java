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
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.Emission;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * Creates nested leases for a lock that the call already holds. The store is contacted
 * only if the lock must be extended.
 */
final class Reentry {

	/*-
	 * A blocking call holds the leases that its thread has acquired, and those that were
	 * attached to it. An asynchronous call holds only the latter: it may run in parallel with
	 * whatever its thread does.
	 */

	private final LockTable locks;

	private final Timeline time;

	private final Rejections rejections;

	Reentry(LockTable locks, Timeline time, Rejections rejections) {
		this.locks = locks;
		this.time = time;
		this.rejections = rejections;
	}

	@Nullable DefaultLockLease reenter(ResolvedRequest call) {
		CriticalSection section = held(call.request(), /* blocking= */ true);
		if (section == null) {
			if (waitsForItself(call, CallContext.withholding(call.key()), /* timedOut= */ false)) {
				throw this.rejections.ownStream(call.request());
			}
			return null;
		}
		DefaultLockLease nested = section.newLease(call.request().name());
		long longer = section.raise(call);
		if (longer != 0) {
			try {
				nested.extendNow(Duration.ofNanos(longer));
			}
			catch (LockLostException ex) {
				throw LockMessages.notReentered(section, this.time.nanos());
			}
		}
		return nested.attached().nest(call.holdAtLeast()) ? nested : null;
	}

	@Nullable CompletionStage<LockLease> reenterAsync(ResolvedRequest call) {
		CriticalSection section = held(call.request(), /* blocking= */ false);
		if (section == null) {
			return null;
		}
		DefaultLockLease nested = section.newLease(call.request().name());
		nested.detach();
		long longer = section.raise(call);
		if (!nested.nest(call.holdAtLeast())) {
			return null;
		}
		if (longer == 0) {
			return CompletableFuture.completedFuture(nested);
		}
		try {
			return extended(nested, Duration.ofNanos(longer));
		}
		catch (Throwable ex) {
			// The caller never receives this lease, which would keep the section open.
			var ignored = nested.releaseUnusedAsync();
			throw ex;
		}
	}

	private CompletionStage<LockLease> extended(DefaultLockLease nested, Duration lease) {
		CriticalSection section = nested.section();
		CompletableFuture<LockLease> result = new CompletableFuture<>();
		nested.extendAsync(lease).whenComplete((done, failure) -> {
			if (failure != null || !result.complete(nested)) {
				var ignored = nested.releaseUnusedAsync();
			}
			if (failure != null) {
				Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
				result.completeExceptionally((cause instanceof LockLostException)
						? LockMessages.notReentered(section, this.time.nanos()) : cause);
			}
		});
		return result;
	}

	/**
	 * Returns whether a call waits for the lock of a stream that waits for the caller.
	 * @param emission the signal during which the call was made
	 * @param timedOut whether its wait has ended. A reader has then waited behind a
	 * writer, which waits for the stream
	 */
	boolean waitsForItself(ResolvedRequest call, @Nullable Emission emission, boolean timedOut) {
		return emission != null && !call.triesOnce() && emission.isStalled()
				&& emission.withheld(call.key()) instanceof DefaultLockLease lease && lease.belongsTo(this.locks)
				&& (lease.section().excludes(call.request())
						|| (timedOut && lease.isValid() && call.request().maxHolders() == LockRequest.SHARED));
	}

	private @Nullable CriticalSection held(LockRequest request, boolean blocking) {
		List<LockLease> leases = CallContext.leasesOf(request.key());
		DefaultLockLease held = leases.isEmpty() ? null : innermostOwn(leases, blocking);
		if (held == null) {
			return null;
		}
		CriticalSection section = held.section();
		if (!section.isValid(this.time.nanos())) {
			held.expire();
			if (section.loss != null && CallContext.anyInSection(request.key(), section.leases())) {
				throw LockMessages.notReentered(section, this.time.nanos());
			}
			// The lock was released, or it was acquired manually, lost and perhaps
			// forgotten.
			return null;
		}
		if (section.request().maxHolders() > request.maxHolders()) {
			throw this.rejections.upgrade(request);
		}
		return section;
	}

	private @Nullable DefaultLockLease innermostOwn(List<LockLease> leases, boolean blocking) {
		for (LockLease lease : leases) {
			if (lease instanceof DefaultLockLease held && held.belongsTo(this.locks)
					&& (blocking || CallContext.isAttached(lease))) {
				return held;
			}
		}
		return null;
	}

}
