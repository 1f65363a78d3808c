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
package dev.distributedlock.actuate.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.distributedlock.Deadlock;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.StoredLock;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.internal.LockModes;
import dev.distributedlock.job.JobStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Description of the locks of this instance and, on request, of all instances. Durations
 * are written as ISO-8601 strings.
 *
 * @param store the name of the store
 * @param instance the name of this instance, {@code null} if it has none
 * @param jobs the jobs, whose claims are not listed as locks; {@code null} if there are
 * none
 * @param definitions the declared locks, with the options that are in effect
 * @param configured the options that {@code distributed-lock.locks.<name>} sets, by name,
 * which also apply to locks that are acquired in code; {@code null} if there are none
 * @param held the grants currently held, longest first, at most 1000
 * @param waiting the pending acquisitions, longest first, at most 1000
 * @param instances the names of this instance and of those that hold or wait for a lock
 * in a store, {@code null} unless requested
 * @param stored the locks of all instances, {@code null} unless requested
 * @param truncated whether the list of stored locks is incomplete, {@code null} unless
 * requested
 * @param heldTotal the number of grants, {@code null} if {@code held} is complete
 * @param waitingTotal the number of pending acquisitions, {@code null} if {@code waiting}
 * is complete
 * @param deadlocks the latest deadlocks that this instance has detected, newest first;
 * {@code null} if there are none
 * @param note which declared locks the lists cannot show, {@code null} if there are none
 */
record LocksDescriptor(String store, @Nullable String instance, @Nullable List<JobStatus> jobs,
		List<DefinitionDescriptor> definitions, @Nullable Map<String, OptionsDescriptor> configured,
		List<HeldDescriptor> held, List<WaitingDescriptor> waiting, @Nullable List<String> instances,
		@Nullable List<StoredLockDescriptor> stored, @Nullable Boolean truncated, @Nullable Integer heldTotal,
		@Nullable Integer waitingTotal, @Nullable List<Deadlock> deadlocks,
		@Nullable String note) implements OperationResponseBody {

	/**
	 * Description of a declared lock.
	 *
	 * @param name the name of the lock
	 * @param location where the lock is declared
	 * @param key the key expression, empty if the lock has no key
	 * @param mode {@code exclusive}, {@code shared} or {@code permits=n}
	 * @param fair whether waiters are served in order across the cluster
	 * @param inTransaction whether a database transaction holds it, instead of the store
	 * @param whenBusy how a call that does not get the lock is handled
	 * @param options the options in effect
	 * @param configured the options that {@code distributed-lock.locks.<name>} sets
	 * @param declared the options of the annotation; the defaults apply to all other
	 * options
	 */
	public record DefinitionDescriptor(String name, String location, String key, String mode, boolean fair,
			boolean inTransaction, String whenBusy, OptionsDescriptor options, OptionsDescriptor configured,
			OptionsDescriptor declared) {

		static DefinitionDescriptor of(LockDefinition definition, LockSettings settings, List<JobStatus> jobs) {
			LockOptions ofSchedule = jobs.stream()
				.filter((job) -> job.location().equals(definition.location()) && job.name().equals(definition.name()))
				.map((job) -> LockOptions.builder().leaseTime(job.leaseTime()).build())
				.findAny()
				.orElse(LockOptions.NONE);
			LockDefinition.Behavior behavior = definition.behavior();
			Function<LockOptions, OptionsDescriptor> describe = definition.inTransaction()
					? OptionsDescriptor::ofWaiting : OptionsDescriptor::of;
			return new DefinitionDescriptor(definition.name(), definition.location(), definition.key(),
					LockModes.name(settings.maxHolders(definition.name(), behavior.maxHolders())), behavior.fair(),
					definition.inTransaction(), behavior.whenBusy(),
					describe.apply(settings.resolve(definition.name(), definition.options().orElse(ofSchedule))),
					describe.apply(settings.configured(definition.name())), describe.apply(definition.options()));
		}

	}

	/** Description of {@link LockOptions}. */
	public record OptionsDescriptor(@Nullable Duration waitTime, @Nullable Duration leaseTime, @Nullable Boolean renew,
			@Nullable Duration maxHold, @Nullable Duration warnAfter, @Nullable Duration holdAtLeast,
			@Nullable Integer maxWaiting, @Nullable Integer maxKeys) {

		static OptionsDescriptor of(LockOptions options) {
			return new OptionsDescriptor(options.waitTime(), options.leaseTime(), options.renew(), options.maxHold(),
					options.warnAfter(), options.holdAtLeast(), options.maxWaiting(), options.maxKeys());
		}

		/** Describes the options that apply to a transaction-scoped lock. */
		static OptionsDescriptor ofWaiting(LockOptions options) {
			return of(LockOptions.builder().waitTime(options.waitTime()).maxWaiting(options.maxWaiting()).build());
		}

	}

	/**
	 * Description of a grant.
	 *
	 * @param name the name of the lock
	 * @param key the identity of the lock or its fingerprint
	 * @param token the fencing token
	 * @param state the state of the lease as known to the holder
	 * @param thread the name of the acquiring thread, empty if the lock was acquired
	 * asynchronously
	 * @param heldFor how long the lock has been held
	 * @param remaining the remaining lease time without further renewal
	 * @param mode {@code exclusive}, {@code shared} or {@code permits=n}
	 */
	public record HeldDescriptor(String name, String key, long token, LockMonitor.State state, String thread,
			Duration heldFor, Duration remaining, String mode) {

		static HeldDescriptor of(LockMonitor.Held held, LockKeyDisplay display) {
			return new HeldDescriptor(held.name(), display.identity(held.name(), held.key()), held.token(),
					held.state(), held.thread(), held.heldFor(), held.remaining(), held.mode());
		}

	}

	/**
	 * Description of a pending acquisition.
	 *
	 * @param name the name of the lock
	 * @param key the identity of the lock or its fingerprint
	 * @param thread the name of the waiting thread, empty for an asynchronous acquisition
	 * @param waitingFor how long the acquisition has been waiting
	 */
	public record WaitingDescriptor(String name, String key, String thread, Duration waitingFor) {

		static WaitingDescriptor of(LockMonitor.Waiting waiting, LockKeyDisplay display) {
			return new WaitingDescriptor(waiting.name(), display.identity(waiting.name(), waiting.key()),
					waiting.thread(), waiting.waitingFor());
		}

	}

	/**
	 * Description of a lock that any instance holds or waits for, as reported by its
	 * store.
	 *
	 * @param key the identity of the lock or its fingerprint
	 * @param holders its holders
	 * @param waiters the names of the waiting instances, in the order of the store's
	 * queue; empty if the store has no queue
	 */
	public record StoredLockDescriptor(String key, List<HolderDescriptor.Holder> holders, List<String> waiters) {

		static StoredLockDescriptor of(StoredLock lock, String key) {
			return new StoredLockDescriptor(key,
					lock.holders().stream().map((holder) -> HolderDescriptor.Holder.of(holder, null)).toList(),
					lock.waiters());
		}

	}

}
