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
package dev.distributedlock.internal.call;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.hook.LockTracer;
import org.jspecify.annotations.Nullable;

/**
 * Acquires several locks in one order, all or none.
 */
/*-
 * All instances acquire locks in the same order, regardless of the order of the requests,
 * so that callers cannot deadlock. Keys are ordered by the unsigned bytes of their UTF-8
 * form. The order of String differs, because it puts surrogates before some other
 * characters, and other languages do not share it.
 *
 * Only waiting needs that order. Each step therefore offers the remaining locks to LockBatches,
 * which acquires uncontended ones together, and acquires the next lock alone if it declines.
 *
 * All wait times count from the start of the sequence, so the caller waits for holders no
 * longer than the longest of them. A lock whose wait time has passed before it is requested
 * is tried once, unless the longest wait time elapsed some time ago: with many locks, a
 * slow store could otherwise keep the first ones held for minutes.
 */
public final class LockSequence {

	/**
	 * How long uncontended locks are still acquired after the longest wait time has
	 * elapsed: the time that the slowest stores may take for one response.
	 */
	private static final Duration GRACE = Duration.ofSeconds(5);

	private final LockSource source;

	private final List<LockRequest> requests;

	private LockBatches.Factory batches = (sequence, call) -> LockBatches.NONE;

	/** {@code null} while the wait times are not known. */
	private @Nullable LockSettings settings;

	/** The longest wait time. Most sequences have one request, and never need it. */
	private @Nullable Duration longest;

	private LongSupplier clock = () -> 0;

	private long start;

	/** Whether a lock was requested. Further requests get the rest of its wait time. */
	private boolean begun;

	private LockTracer tracer = LockTracer.NONE;

	/**
	 * Creates a sequence for any registry. Until a request has reached the engine, each
	 * lock has its full wait time.
	 * @param registry grants the locks
	 * @param requests what to lock, at least one
	 */
	public LockSequence(LockRegistry registry, List<LockRequest> requests) {
		this.requests = canonical(requests);
		this.source = new DecoratedRegistry(registry, this);
	}

	/**
	 * Creates a sequence for the engine, which must then be {@linkplain #limitedBy
	 * limited}.
	 * @param source grants the locks that are acquired alone
	 * @param requests what to lock, at least one
	 */
	public LockSequence(LockSource source, List<LockRequest> requests) {
		this.requests = canonical(requests);
		this.source = source;
	}

	/**
	 * Starts the wait times of a registry.
	 * @param settings supplies the wait times
	 * @param clock measures the wait times
	 * @return this
	 */
	public LockSequence limitedBy(LockSettings settings, LongSupplier clock) {
		this.settings = settings;
		this.clock = clock;
		this.start = clock.getAsLong();
		return this;
	}

	boolean hasLimits() {
		return this.settings != null;
	}

	/**
	 * Acquires uncontended locks together.
	 * @param batches grants them, on behalf of the same registry
	 * @return this
	 */
	public LockSequence batchedBy(LockBatches.Factory batches) {
		this.batches = batches;
		return this;
	}

	private static LockOptions options(LockSettings settings, LockRequest request) {
		return settings.resolve(request.name(), request.options());
	}

	/**
	 * Creates the sequence with which a registry acquires several locks.
	 * @param registry grants the locks
	 * @param requests what to lock, at least one
	 * @return the sequence, whose wait times have started
	 */
	public static LockSequence of(LockRegistry registry, List<LockRequest> requests) {
		// A mock of a factory returns null. The sequence of a proxy's target would bypass
		// the proxy.
		LockSequence sequence = (registry instanceof Factory factory && !(registry instanceof Proxy))
				? factory.sequence(requests) : null;
		return (sequence != null) ? sequence : new LockSequence(registry, requests);
	}

	/**
	 * Sorts requests and merges those with the same key. The request with the fewest
	 * permitted holders is kept, or the first one if they are equal. It is fair if any of
	 * them is.
	 */
	static List<LockRequest> canonical(List<LockRequest> requests) {
		if (requests.isEmpty()) {
			throw new IllegalArgumentException("'requests' must not be empty");
		}
		if (requests.size() == 1) {
			// The caller may change its list while the locks are acquired.
			return List.copyOf(requests);
		}
		Map<byte[], LockRequest> sorted = new TreeMap<>(Arrays::compareUnsigned);
		requests.forEach((request) -> sorted.merge(request.key().value().getBytes(StandardCharsets.UTF_8), request,
				LockSequence::stronger));
		return List.copyOf(sorted.values());
	}

	private static LockRequest stronger(LockRequest one, LockRequest other) {
		LockRequest kept = (other.maxHolders() < one.maxHolders()) ? other : one;
		return (one.fair() || other.fair()) ? kept.fair(true) : kept;
	}

	/**
	 * Records the wait for all locks as one span.
	 * @param tracer records it
	 * @return this
	 */
	public LockSequence tracedBy(LockTracer tracer) {
		this.tracer = tracer;
		return this;
	}

	/**
	 * Returns the future for the result of an asynchronous acquisition that starts now.
	 */
	CompletableFuture<LeaseGroup> startResult() {
		return this.tracer.traceAsync(this.requests);
	}

	/**
	 * Acquires all locks for the current thread and blocks until they are granted.
	 * @return the leases of all locks
	 * @throws DistributedLockException if one of them was not granted; the others were
	 * released, the last one first
	 */
	public LeaseGroup acquire() {
		return (this.tracer == LockTracer.NONE) ? acquireValid() : this.tracer.trace(this.requests, this::acquireValid);
	}

	private LeaseGroup acquireValid() {
		while (true) {
			LeaseGroup held = acquireOnce();
			// The first lease may have expired by the time the last lock is granted.
			LockBusyException lost = lostBeforeUse(held);
			if (lost == null) {
				return held;
			}
			held.releaseUnused(lost);
			if (!isTimeLeft()) {
				throw lost;
			}
		}
	}

	private static @Nullable LockBusyException lostBeforeUse(LeaseGroup held) {
		try {
			return held.lostBeforeUse();
		}
		// An open lease would be renewed for as long as this thread lives.
		catch (RuntimeException | Error ex) {
			held.releaseUnused(ex);
			throw ex;
		}
	}

	private LeaseGroup acquireOnce() {
		List<LockLease> leases = new ArrayList<>(this.requests.size());
		// Created now, because an allocation after a grant could run out of memory.
		LeaseGroup held = new LeaseGroup(leases);
		try {
			LockBatches batches = (this.requests.size() > 1) ? batches(Call.blocking()) : LockBatches.NONE;
			while (leases.size() < this.requests.size()) {
				LockRequest request = this.requests.get(leases.size());
				Duration left = nextWaitTime(request);
				if (!batches.acquire(leases)) {
					leases.add(requireResult(request, this.source.acquire(request, left)));
				}
			}
			if (leases.size() > 1) {
				held.restartFixedLeases();
			}
			return held;
		}
		// No lock may stay held, whatever the failure is.
		catch (Throwable ex) {
			held.releaseUnused(ex);
			throw ex;
		}
	}

	/**
	 * Acquires all locks without blocking a thread. Re-enters leases that were attached
	 * to the current thread, but not those that it has acquired.
	 * @return a future with the outcome of {@link #acquire()}; canceling it ends the wait
	 * and releases the locks that were already granted
	 */
	// The same future must be returned, because canceling it ends the wait.
	@SuppressWarnings("unchecked")
	public CompletableFuture<LockLeases> acquireAsync() {
		CompletableFuture<? extends LockLeases> result = acquireFor(Call.detached(this.requests, Enclosing.NONE));
		return (CompletableFuture<LockLeases>) result;
	}

	/**
	 * Acquires all locks for a call, without blocking a thread.
	 * @param call the call
	 * @return a future with the outcome of {@link #acquire()}; canceling it ends the wait
	 * and releases the locks that were already granted
	 */
	public CompletableFuture<LeaseGroup> acquireFor(Call call) {
		return new AsyncLockSequence(this, call).start();
	}

	/**
	 * Returns whether enough wait time is left to acquire all locks again.
	 * @return {@code true} if the wait times are known and none of them has elapsed
	 */
	public boolean isTimeLeft() {
		return this.requests.stream().allMatch((request) -> {
			Duration left = left(request);
			return left != null && !left.isZero();
		});
	}

	LockBatches batches(Call call) {
		return this.batches.create(this, call);
	}

	CompletionStage<LockLease> send(LockRequest request, @Nullable Duration waitLimit, Call call) {
		return requireResult(request, this.source.acquireAsync(request, waitLimit, call));
	}

	private static <T> T requireResult(LockRequest request, @Nullable T result) {
		if (result == null) {
			throw nullFromRegistry(request);
		}
		return result;
	}

	/**
	 * Returns the requests.
	 * @return one request for each key, in the order of acquisition
	 */
	public List<LockRequest> requests() {
		return this.requests;
	}

	/**
	 * Returns the wait time for the next request of a lock, or {@code null} if its full
	 * wait time applies, as for the first request of a single lock.
	 * @throws LockBusyException if the time for all locks has elapsed
	 */
	@Nullable Duration nextWaitTime(LockRequest request) {
		boolean full = this.requests.size() == 1 && !this.begun;
		if (this.begun) {
			requireTime(request);
		}
		this.begun = true;
		return full ? null : left(request);
	}

	private void requireTime(LockRequest next) {
		if (this.settings != null && passed().minus(GRACE).compareTo(longest()) > 0) {
			throw new LockBusyException(
					"Lock '" + next.name() + "' not acquired: acquiring " + this.requests.size()
							+ " locks took longer than their wait time of " + longest().toMillis() + "ms",
					next.name(), longest(), null);
		}
	}

	private Duration longest() {
		if (this.longest == null) {
			this.longest = this.requests.stream()
				.map(this::waitTime)
				.filter(Objects::nonNull)
				.max(Comparator.naturalOrder())
				.orElse(Duration.ZERO);
		}
		return this.longest;
	}

	/**
	 * Returns the remaining wait time of a lock.
	 * @param request one of the requests
	 * @return the time, or {@code null} if the wait times are not known
	 */
	public @Nullable Duration left(LockRequest request) {
		Duration waitTime = waitTime(request);
		if (waitTime == null) {
			return null;
		}
		Duration left = waitTime.minus(passed());
		return left.isNegative() ? Duration.ZERO : left;
	}

	private @Nullable Duration waitTime(LockRequest request) {
		return (this.settings != null) ? options(this.settings, request).waitTime() : null;
	}

	private Duration passed() {
		return Duration.ofNanos(this.clock.getAsLong() - this.start);
	}

	/**
	 * Returns the exception for a registry that returned {@code null}, which only a mock
	 * does.
	 * @param request the request that the registry was called with
	 * @return the exception
	 */
	public static IllegalStateException nullFromRegistry(LockRequest request) {
		return new IllegalStateException("The LockRegistry returned null for lock '" + request.name()
				+ "', so the work did not run. A mock must return leases; @AutoConfigureTestLocks of "
				+ "lock-spring-boot-test provides a registry that needs no store");
	}

	/** A registry that creates sequences with its wait times, batches and tracer. */
	public interface Factory {

		/**
		 * Creates the sequence for several locks.
		 * @param requests what to lock, at least one
		 * @return the sequence, whose wait times have started
		 */
		@Internal
		LockSequence sequence(List<LockRequest> requests);

	}

}
