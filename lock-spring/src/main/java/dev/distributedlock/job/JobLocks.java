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

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.LeaseGroup;
import dev.distributedlock.internal.LeaseHooks;
import dev.distributedlock.internal.StoreRecoveringException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;

/**
 * Runs jobs under their locks. Thread-safe.
 */
public final class JobLocks {

	/*-
	 * A job has two locks, because it gives two guarantees.
	 *
	 * The claim makes a scheduled run happen once. The first instance acquires it, and it
	 * stays taken until shortly before the next run. The other instances find it taken and
	 * skip the run. That is the only skip without a log line.
	 *
	 * The execution lock prevents overlaps. It is held while the method runs, by scheduled
	 * runs and by manual calls. Manual calls ignore the claim.
	 *
	 * The claim does not outlast its interval if a run is slow or its instance crashes. The
	 * next run is then claimed as usual, finds the execution lock taken, and can log that.
	 */

	private static final Logger logger = LoggerFactory.getLogger(JobLocks.class);

	/** The time that a store may need to expire a claim. */
	private static final Duration RELEASE = Duration.ofSeconds(1);

	/** The longest grace period that a store allows. */
	private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

	private final JobSchedules schedules;

	private final LockSettings settings;

	private final Map<LockKey, Claim> lastClaims = new ConcurrentHashMap<>();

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
		if (run.isClaimed()) {
			return execute(call);
		}
		LeaseGroup claim = claim(call);
		if (claim == null) {
			return call.skipped();
		}
		run.markClaimed();
		// The scheduler does not see the end of an asynchronous run.
		boolean countsFromEnd = run.isOnSchedulerThread() && this.schedules.hasFixedDelay(call.job());
		if (claim.all().isEmpty() || (!countsFromEnd && this.schedules.canClaimInAdvance(call.job()))) {
			// The minimum hold time keeps the claim held.
			claim.close();
			return execute(call);
		}
		Instant started = this.schedules.clock().instant();
		try (claim) {
			try {
				return execute(call);
			}
			finally {
				if (run.isOnSchedulerThread()) {
					prolong(call, claim.all().get(0), started);
				}
			}
		}
	}

	private @Nullable LeaseGroup claim(Call call) {
		if (!this.schedules.isLate(call.job())) {
			try {
				LeaseGroup claim = retrying(call.job(), () -> kept(call, acquireClaim(call)));
				if (claim != null) {
					return claim;
				}
			}
			catch (LockBusyException ex) {
				boolean own = isOwn(call, ex);
				// The previous run was late. Its claim still blocks other instances.
				if (own && this.schedules.hasFixedRate(call.job()) && claimOf(call).options().holdAtLeast() == null) {
					return LeaseGroup.none();
				}
				if (own) {
					logger.warn("Skipped a run of job {}, because its previous run on this instance was too recent",
							call.job().label());
				}
				else {
					logger.debug("Skipped a run of job {}, because another instance has claimed it",
							call.job().label());
				}
				return null;
			}
		}
		logger.warn("Skipped a run of job {}, because it is so late that the next one is almost due. If the scheduler "
				+ "was busy with other jobs, increase spring.task.scheduling.pool.size", call.job().label());
		return null;
	}

	/**
	 * Acquires the claim. If the previous run was late or the store is slow, the claim of
	 * that run may not quite have ended.
	 */
	private LeaseGroup acquireClaim(Call call) {
		try {
			return call.locks().apply(claimOf(call));
		}
		catch (LockBusyException ex) {
			Claim last = this.lastClaims.get(call.declared().key());
			if (last == null || !isOwn(call, ex)) {
				throw ex;
			}
			Duration left = Duration.between(this.schedules.clock().instant(), last.until());
			if (left.compareTo(this.schedules.maxWait(call.job())) > 0) {
				throw ex;
			}
			return call.locks().apply(claimOf(call).waitTime(left.isNegative() ? RELEASE : left.plus(RELEASE)));
		}
	}

	private boolean isOwn(Call call, LockBusyException busy) {
		Claim last = this.lastClaims.get(call.declared().key());
		return last != null && busy.holder()
			.map((holder) -> holder.token() == last.token())
			.orElseGet(() -> this.schedules.clock().instant().isBefore(last.until()));
	}

	/**
	 * Keeps a claim until shortly before the next run. The store must confirm that before
	 * the run begins: instances that have not received a response yet retry later,
	 * possibly after the lease has expired.
	 * @return the claim, or {@code null} if the store has granted it too late
	 */
	private @Nullable LeaseGroup kept(Call call, LeaseGroup claim) {
		try {
			if (this.schedules.isLate(call.job())) {
				claim.all().forEach((lease) -> LeaseHooks.of(lease).releaseUnused());
				return null;
			}
			keep(call, claim.all().get(0), this.schedules.clock().instant());
			return claim;
		}
		catch (RuntimeException ex) {
			claim.releaseUnused(ex);
			throw ex;
		}
	}

	private void keep(Call call, LockLease claim, Instant started) {
		Optional<Duration> time = this.schedules.timeToClaim(call.job(), started);
		Instant scheduled = this.schedules.clock().instant().plus(time.orElse(Duration.ZERO));
		Instant declared = started
			.plus(Objects.requireNonNullElse(claimOf(call).options().holdAtLeast(), Duration.ZERO));
		time.map(this.schedules::allowed).ifPresent(claim::holdAtLeast);
		this.lastClaims.put(claim.key(), new Claim(claim.token(), declared.isAfter(scheduled) ? declared : scheduled));
	}

	private void prolong(Call call, LockLease claim, Instant started) {
		try {
			keep(call, claim, started);
		}
		catch (LockLostException ex) {
			// The caller gets this when the lease is closed.
		}
		catch (DistributedLockException ex) {
			logger.warn("The store has not confirmed that it will keep the lock for job '{}' until the next run: "
					+ "another instance may repeat this run. {}", call.declared().name(), ex.getMessage());
		}
	}

	private @Nullable Object execute(Call call) throws Throwable {
		LockRequest request = execution(call.declared(), this.schedules.maxWait(call.job()));
		return execute(call, "a run", () -> retrying(call.job(), () -> call.locks().apply(request)));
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
					"Skipped {} of job {}, because an earlier run or a manual call has not ended, or its instance "
							+ "has crashed and the lease has not expired. The holder is {}",
					kind, call.job().label(), ex.holder().map(LockHolder::instance).orElse("unknown"));
			return call.skipped();
		}
		try (execution) {
			return call.method().proceed();
		}
	}

	/**
	 * Returns the request for the claim. It has its own name, so that the job's meters
	 * count only runs, but it uses the options that are configured for the job.
	 */
	private LockRequest claimOf(Call call) {
		LockRequest job = call.declared();
		LockOptions options = this.settings.configured(job.name()).orElse(job.options());
		return new LockRequest(job.name() + ".claim", job.key(), options).waitTime(Duration.ZERO);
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
		return new LockRequest(job.name(), job.key().with("running"), options);
	}

	/** Retries an attempt while the store is unavailable, blocking in between. */
	private <T extends @Nullable Object> T retrying(DeclarationSite job, Supplier<T> attempt) {
		Instant end = this.schedules.clock().instant().plus(this.schedules.maxWait(job));
		for (boolean first = true;; first = false) {
			try {
				return attempt.get();
			}
			catch (LockStoreException ex) {
				Instant next = this.schedules.clock().instant().plus(this.schedules.pause());
				// A recovery delays all instances, and ends with its grace period.
				boolean recovers = NestedExceptionUtils.getMostSpecificCause(ex) instanceof StoreRecoveringException;
				if (!ex.isRetryable() || next.isAfter(recovers ? end.plus(MAX_RECOVERY) : end)) {
					throw ex;
				}
				if (first) {
					logger.warn("Job {} cannot start yet and will be retried until {}: {}", job.label(),
							recovers ? "the store has recovered" : end, ex.getMessage());
				}
				pauseAfter(ex);
			}
		}
	}

	private void pauseAfter(LockStoreException failure) {
		try {
			TimeUnit.MILLISECONDS.sleep(this.schedules.pause().toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw failure;
		}
	}

	/**
	 * One call of a job.
	 *
	 * @param job the method of the job
	 * @param declared the lock that its annotation declares
	 * @param locks acquires a lock for the current thread
	 * @param method calls the method
	 * @param skipped the result of a skipped run
	 */
	public record Call(DeclarationSite job, LockRequest declared, Function<LockRequest, LeaseGroup> locks,
			Method method, @Nullable Object skipped) {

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

	private record Claim(long token, Instant until) {

	}

}
