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

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

import dev.distributedlock.engine.LeaseRenewer.Renewal;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of each {@link Heartbeat}: renews leases, reports overdue holds, and runs the
 * retries, timeouts and cleanup that are due.
 */
final class LockMaintenance {

	private static final Logger logger = LoggerFactory.getLogger(LockMaintenance.class);

	private final LockTable locks;

	private final PendingReleases pendingReleases;

	private final AdmissionControl admission;

	private final CommandSender sender;

	private final StoreGateway gateway;

	private final StoreListener messages;

	private final EffectRunner runner;

	private final EventDispatcher listeners;

	private final OverdueHolds overdue;

	LockMaintenance(LockTable locks, PendingReleases pendingReleases, AdmissionControl admission, CommandSender sender,
			StoreGateway gateway, StoreListener messages, EffectRunner runner, EventDispatcher listeners,
			OverdueHolds overdue) {
		this.locks = locks;
		this.pendingReleases = pendingReleases;
		this.admission = admission;
		this.sender = sender;
		this.gateway = gateway;
		this.messages = messages;
		this.runner = runner;
		this.listeners = listeners;
		this.overdue = overdue;
	}

	/** Returns whether nothing can become due. */
	boolean isIdle() {
		return this.locks.all().isEmpty() && this.pendingReleases.all().isEmpty();
	}

	void runDueWork(long now) {
		// A holder with a long lease sends nothing, but must be notified of a revocation.
		if (this.locks.all().stream().anyMatch(LocalLock::isWanted)) {
			this.gateway.keepAwake();
		}
		List<Renewal> renewals = new ArrayList<>();
		boolean listens = !missesRevocations();
		List<LocalLock> locks = this.locks.all().stream().filter((lock) -> !listens || !lock.isQuiet(now)).toList();
		// Renewals that are nearly due are batched with those that are due.
		boolean early = locks.stream().anyMatch((lock) -> lock.isSectionDue(now));
		locks.forEach((lock) -> check(lock, renewals, early));
		if (!renewals.isEmpty()) {
			this.sender.renew(renewals);
		}
		Queue<Runnable> effects = new ArrayDeque<>();
		this.admission.runDueWork(now, effects);
		this.overdue.runDueWork(now, effects);
		this.runner.run(effects);
		this.admission.scheduleDueWork(now);
		this.pendingReleases.sendDue();
	}

	private void check(LocalLock lock, List<Renewal> renewals, boolean early) {
		try {
			lock.dispatch((now, effects) -> {
				lock.runDueWork(now, effects);
				CriticalSection section = lock.section;
				if (section != null) {
					section.renewer.collect(renewals, early, now, effects);
				}
				if (section != null && section.markOverdue(now)) {
					effects.add(() -> this.overdue.add(section));
				}
				if (section != null && now - section.grant.grantedAt >= Heartbeat.PERIOD && missesRevocations()) {
					// An operator may revoke a lock that is held for a long time.
					effects.add(() -> this.gateway.subscribe(this.messages));
				}
			});
		}
		// The other locks must still be renewed.
		catch (RuntimeException | Error ex) {
			this.listeners.later(() -> logger.warn("A periodic lock check failed", ex));
		}
	}

	private boolean missesRevocations() {
		return !this.gateway.isSubscribed() && this.gateway.supports(StoreFeature.REVOCATION);
	}

}
