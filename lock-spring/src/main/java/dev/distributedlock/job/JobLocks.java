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
package dev.distributedlock.job;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LeaseHooks;
import dev.distributedlock.job.Schedule.Claim;
import dev.distributedlock.job.Schedule.Kind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;

/**
 * Runs jobs under their locks. Thread-safe.
 */
public final class JobLocks {

	/*-
	 * A running job holds the lock of its name, like any other holder. That prevents overlaps.
	 *
	 * A scheduled run first acquires its claims (see Schedule), which stay taken afterwards.
	 * An instance that has asked the store for a claim, and may have got it, either runs the
	 * job or says that it has not. Another instance can therefore skip the run silently if it
	 * finds the claim taken, unless it has such an attempt itself.
	 */

	private static final Logger logger = LoggerFactory.getLogger(JobLocks.class);

	/** The time that a store may need to expire a claim. */
	private static final Duration RELEASE = Duration.ofSeconds(1);

	/** How long one attempt waits for an abandoned claim to be released. */
	private static final Duration ABANDONED = Duration.ofSeconds(2);

	/** The longest grace period that a store allows. */
	private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

	private final JobSchedules schedules;

	private final LockSettings settings;

	private final Map<LockKey, Held> lastClaims = new ConcurrentHashMap<>();

	/**
	 * Creates an instance.
	 * @param schedules the job schedules
	 * @param settings the options that are configured for each job name
	 */
	public JobLocks(JobSchedules schedules, LockSettings settings) {
		this.schedules = schedules;
		this.settings = settings;
	}

	/**
	 * Returns the run that the current thread is starting.
	 * @param job the method of the job, whose proxy is being called
	 * @return a new run, or {@code null} if code other than the scheduler calls the job
	 */
	public @Nullable ScheduledRun runOnCurrentThread(DeclarationSite job) {
		return ScheduledRun.onCurrentThread(job, this.schedules);
	}

	/**
	 * Runs one call of a job on the current thread.
	 * @param call the call
	 * @param run the scheduled run that the call belongs to, {@code null} for a manual
	 * call
	 * @return the result of the method, or that of a skipped run
	 * @throws Throwable any exception thrown by the method or the store
	 */
	public @Nullable Object run(Call call, @Nullable ScheduledRun run) throws Throwable {
		if (run == null) {
			return execute(call, "a manual call", () -> call.locks().apply(execution(call.declared(), null)));
		}
		// Advice around the locks, such as a retry, may call the method again.
		return new Run(call, run).proceed(run.isClaimed() ? List.of() : claimsOf(call, run.schedule()));
	}

	/**
	 * A job is identified by its method. If no other job has its name, it also claims
	 * under the name alone, so that a release can rename the method or add such a job.
	 */
	private List<Map.Entry<LockKey, Claim>> claimsOf(Call call, Schedule schedule) {
		List<Claim> claims = new ArrayList<>(schedule.claims());
		Duration minimum = minimumOf(call);
		if (!minimum.isZero()) {
			claims.add(new Claim("hold=" + minimum, Kind.MINIMUM, (started, now) -> started.plus(minimum)));
		}
		// The name of a JDK proxy's class differs between instances.
		Class<?> type = Proxy.isProxyClass(call.job().type()) ? call.job().method().getDeclaringClass()
				: call.job().type();
		LockKey method = LockKey.of(type.getName() + "." + call.job().method().getName());
		LockKey name = call.declared().key();
		LockKey byName = name.with("@ScheduledLock");
		List<LockKey> identities = name.equals(method) ? List.of(byName)
				: call.sharesName() ? List.of(byName.with(method)) : List.of(byName, byName.with(method));
		return claims.stream()
			.flatMap((claim) -> identities.stream().map((identity) -> Map.entry(identity.with(claim.id()), claim)))
			.toList();
	}

	private LockOptions optionsOf(Call call) {
		return this.settings.configured(call.declared().name()).orElse(call.declared().options());
	}

	private Duration minimumOf(Call call) {
		return Objects.requireNonNullElse(optionsOf(call).holdAtLeast(), Duration.ZERO);
	}

	private Instant now() {
		return this.schedules.clock().instant();
	}

	// A manual call does not throw either: a call from a startup listener would otherwise
	// fail every instance that starts while another one runs the job.
	private static @Nullable Object execute(Call call, String kind, Supplier<LeaseGroup> lock) throws Throwable {
		LeaseGroup execution;
		try {
			execution = lock.get();
		}
		catch (LockBusyException ex) {
			logger.warn(
					"Skipped {} of job {}, because an earlier run or another holder of its lock has not ended, or its instance "
							+ "has crashed and the lease has not expired. The holder is {}",
					kind, call.job().label(), ex.holder().map(LockHolder::instance).orElse("unknown"));
			return call.skipped();
		}
		try (execution) {
			return call.method().proceed();
		}
	}

	/**
	 * Returns the request for the execution lock; if no time is given, the default
	 * applies.
	 */
	private static LockRequest execution(LockRequest job, @Nullable Duration waitTime) {
		LockOptions options = LockOptions.builder()
			.waitTime(waitTime)
			.maxHold(job.options().maxHold())
			.holdAtLeast(Duration.ZERO)
			.build();
		return new LockRequest(job.name(), job.key(), options);
	}

	/** One call by the scheduler. Used by a single thread. */
	private final class Run {

		private final JobSchedules schedules = JobLocks.this.schedules;

		private final Call call;

		private final ScheduledRun run;

		private final Schedule schedule;

		/** The time until the next run, or else the minimum time between runs. */
		private final Duration interval;

		/** Until when attempts are repeated if the store is unavailable. */
		private Instant retryUntil;

		private boolean announced;

		Run(Call call, ScheduledRun run) {
			this.call = call;
			this.run = run;
			this.schedule = run.schedule();
			this.interval = this.schedule.tasks().isEmpty() ? minimumOf(call) : this.schedule.timeToNext(now());
			this.retryUntil = now().plus(Schedule.maxOutage(this.interval));
		}

		@Nullable Object proceed(List<Map.Entry<LockKey, Claim>> claims) throws Throwable {
			if (claims.isEmpty()) {
				this.run.markClaimed();
				return execute(this.call, "a run", this::lock);
			}
			Claim claim = claims.get(0).getValue();
			LeaseGroup held = claim(claims.get(0).getKey(), claim);
			if (held == null) {
				return this.call.skipped();
			}
			List<Map.Entry<LockKey, Claim>> rest = claims.subList(1, claims.size());
			if (held.all().isEmpty() || !isHeldDuringTheRun(claim)) {
				// The minimum hold time keeps the claim held.
				held.close();
				return proceed(rest);
			}
			Instant started = now();
			try (held) {
				try {
					return proceed(rest);
				}
				finally {
					prolong(held.all().get(0), claim, started);
				}
			}
		}

		/**
		 * A delay counts from the end of the run, unless the run is asynchronous. A claim
		 * that is longer than the store allows is renewed for as long as possible.
		 */
		private boolean isHeldDuringTheRun(Claim claim) {
			boolean countsFromEnd = claim.kind() == Kind.INTERVAL && this.schedule.hasFixedDelay()
					&& this.run.isOnSchedulerThread();
			Duration needed = Collections.min(List.of(this.interval, timeLeft(claim, now())));
			return countsFromEnd || !this.schedules.allowed(needed).equals(needed);
		}

		private Duration timeLeft(Claim claim, Instant started) {
			Instant now = now();
			Instant end = claim.end().apply(started, now);
			return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
		}

		/**
		 * Acquires a claim. It has its own name, so that the job's meters count only
		 * runs.
		 * @return the claim, an empty group if it is not needed, or {@code null} if the
		 * run must be skipped
		 */
		private @Nullable LeaseGroup claim(LockKey key, Claim claim) {
			LockRequest request = new LockRequest(this.call.declared().name() + ".claim", key, optionsOf(this.call))
				.holdAtLeast(Duration.ZERO);
			Duration wait = Duration.ZERO;
			Instant doubtUntil = null;
			while (!this.schedule.isTooLate(now())) {
				if (timeLeft(claim, now()).isZero()) {
					return LeaseGroup.none();
				}
				try {
					return confirmed(this.call.locks().apply(request.waitTime(wait)), claim);
				}
				catch (LockStoreException ex) {
					pauseOrThrow(ex);
					// The store may have granted this attempt, or that of another
					// instance.
					wait = ABANDONED;
					doubtUntil = Collections.min(List.of(this.retryUntil, now().plus(longerThanALease())));
				}
				catch (LockBusyException ex) {
					Held own = ownClaim(key, ex);
					if (own == null && (doubtUntil == null || isConfirmed(ex))) {
						return skipClaimed(claim);
					}
					if (doubtUntil != null) {
						if (now().isAfter(doubtUntil)) {
							return skip(
									"the store has failed, and it is not known whether another instance has run it");
						}
					}
					else if (own != null && wait.isZero() && endsSoon(own, claim)) {
						wait = RELEASE
							.plus(own.until().isAfter(now()) ? Duration.between(now(), own.until()) : Duration.ZERO);
					}
					else {
						// After a late run at a fixed rate, its claim still blocks the
						// others.
						return (claim.kind() == Kind.INTERVAL && this.schedule.hasFixedRate()) ? LeaseGroup.none()
								: skip("its previous run on this instance was too recent");
					}
				}
			}
			return skipLate();
		}

		private @Nullable Held ownClaim(LockKey key, LockBusyException busy) {
			Held last = JobLocks.this.lastClaims.get(key);
			return (last != null && busy.holder()
				.map((holder) -> holder.token() == last.token())
				.orElseGet(() -> now().isBefore(last.until()))) ? last : null;
		}

		/** If the previous run was late, its claim may not quite have ended. */
		private boolean endsSoon(Held own, Claim claim) {
			return claim.kind() != Kind.TIME && !own.until().isAfter(now().plus(Schedule.maxWait(this.interval)));
		}

		/** An abandoned attempt holds a claim only for one lease. */
		private boolean isConfirmed(LockBusyException busy) {
			return busy.holder()
				.map(LockHolder::remaining)
				.filter((time) -> time.compareTo(longerThanALease()) > 0)
				.isPresent();
		}

		private Duration longerThanALease() {
			LockOptions options = JobLocks.this.settings.resolve(this.call.declared().name(),
					this.call.declared().options());
			return Objects.requireNonNull(options.leaseTime()).plusSeconds(5);
		}

		/**
		 * The store must confirm the whole time of a claim before the run begins:
		 * instances that have not received a response yet retry later, possibly after the
		 * lease has expired.
		 */
		private @Nullable LeaseGroup confirmed(LeaseGroup held, Claim claim) {
			try {
				if (this.schedule.isTooLate(now())) {
					held.close();
					return skipLate();
				}
				keep(held.all().get(0), claim, now());
				return held;
			}
			catch (RuntimeException ex) {
				release(held.all().get(0), ex);
				throw ex;
			}
		}

		private static void release(LockLease claim, RuntimeException cause) {
			try {
				LeaseHooks.of(claim).releaseUnused();
			}
			catch (LockLostException ex) {
				cause.addSuppressed(ex);
			}
		}

		private void keep(LockLease lease, Claim claim, Instant started) {
			Duration time = this.schedules.allowed(timeLeft(claim, started));
			// Recorded first, because the store may keep the claim without confirming it.
			JobLocks.this.lastClaims.put(lease.key(), new Held(lease.token(), now().plus(time)));
			if (!time.isZero()) {
				lease.holdAtLeast(time);
			}
		}

		private void prolong(LockLease lease, Claim claim, Instant started) {
			try {
				keep(lease, claim, started);
			}
			catch (LockLostException ex) {
				// The caller gets this when the lease is closed.
			}
			catch (DistributedLockException ex) {
				logger.warn(
						"The store has not confirmed that it will keep the lock for job '{}' until the next run: "
								+ "another instance may repeat this run. {}",
						this.call.declared().name(), ex.getMessage());
			}
		}

		/**
		 * Acquires the lock of the job's name. Waiting long for an earlier run would
		 * block the schedulers of all instances, but jobs that share a name must take
		 * turns.
		 */
		private LeaseGroup lock() {
			Duration wait = this.call.sharesName() ? this.interval : Schedule.maxWait(this.interval);
			for (;;) {
				try {
					return this.call.locks().apply(execution(this.call.declared(), wait));
				}
				catch (LockShutdownException | LockInterruptedException ex) {
					skip("this instance was stopped while the run waited for its lock");
					throw ex;
				}
				catch (LockStoreException ex) {
					// The time in the queue was no outage.
					this.retryUntil = this.announced ? this.retryUntil : now().plus(Schedule.maxOutage(this.interval));
					pauseOrThrow(ex);
				}
			}
		}

		private void pauseOrThrow(LockStoreException failure) {
			// A recovery delays all instances, and ends with its grace period.
			boolean recovers = NestedExceptionUtils.getMostSpecificCause(failure) instanceof StoreRecoveringException;
			Instant end = recovers ? this.retryUntil.plus(MAX_RECOVERY) : this.retryUntil;
			if (!failure.isRetryable() || now().plus(this.schedules.pause()).isAfter(end)) {
				skip("the store is unavailable");
				throw failure;
			}
			if (!this.announced) {
				this.announced = true;
				logger.warn("Job {} cannot start yet and will be retried until {}: {}", this.call.job().label(),
						recovers ? "the store has recovered" : end, failure.getMessage());
			}
			try {
				TimeUnit.MILLISECONDS.sleep(this.schedules.pause().toMillis());
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw failure;
			}
		}

		private @Nullable LeaseGroup skipClaimed(Claim claim) {
			if (claim.kind() == Kind.MINIMUM && !this.schedule.tasks().isEmpty()) {
				return skip("its previous run was more recent than holdAtLeast");
			}
			logger.debug("Skipped a run of job {}, because another instance has claimed it", this.call.job().label());
			return null;
		}

		private @Nullable LeaseGroup skipLate() {
			return skip("it is so late that a later one is due");
		}

		private @Nullable LeaseGroup skip(String reason) {
			logger.warn("Skipped a run of job {}, because {}", this.call.job().label(), reason);
			return null;
		}

	}

	/**
	 * One call of a job.
	 *
	 * @param job the method of the job
	 * @param declared the lock that its annotation declares
	 * @param sharesName whether another job of the application has the same lock
	 * @param locks acquires a lock for the current thread
	 * @param method calls the method
	 * @param skipped the result of a skipped run
	 */
	public record Call(DeclarationSite job, LockRequest declared, boolean sharesName,
			Function<LockRequest, LeaseGroup> locks, Method method, @Nullable Object skipped) {

	}

	/** The method of a job, with the advice that is inside its locks. */
	@FunctionalInterface
	public interface Method {

		/**
		 * Calls the method.
		 * @return its result
		 * @throws Throwable any exception thrown by the method
		 */
		@Nullable Object proceed() throws Throwable;

	}

	private record Held(long token, Instant until) {

	}

}
