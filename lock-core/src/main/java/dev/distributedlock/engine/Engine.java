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
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.PendingReleases.Release;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the parts of one registry, and passes each of them its collaborators. No part
 * refers to this class.
 */
final class Engine implements LockFactory {

	private final Policy policy;

	private final Timeline time;

	private final StoreGateway gateway;

	private final Rejections rejections;

	private final WaitLimits waitLimits;

	private final EventDispatcher listeners;

	private final Executor callers;

	private final Executor releasers;

	private final OwnerIds owners;

	private final Heartbeat heartbeat;

	private final LockTable locks;

	private final EffectRunner runner;

	private final AdmissionControl admission;

	private final PendingReleases pendingReleases;

	private final CommandSender sender;

	private final LockMaintenance maintenance;

	private final Successors successors = new Successors();

	private final OverdueHolds overdue = new OverdueHolds();

	private final Map<HeldPool, PoolDeadlockDetector> pools = new ConcurrentHashMap<>();

	private final Consumer<Waiter> poolWatcher = this::watchPool;

	/**
	 * Creates an engine without locks.
	 * @param callers runs the continuations of non-blocking callers that have acquired a
	 * lock, or failed to
	 * @param releasers runs the continuations of non-blocking callers that have released
	 * a lock
	 * @param instanceIds returns an id that no other instance has, without blocking
	 */
	Engine(Policy policy, Timeline time, StoreGateway gateway, Rejections rejections, WaitLimits waitLimits,
			EventDispatcher listeners, Executor callers, Executor releasers, Supplier<String> instanceIds) {
		this.policy = policy;
		this.time = time;
		this.gateway = gateway;
		this.rejections = rejections;
		this.waitLimits = waitLimits;
		this.listeners = listeners;
		this.callers = callers;
		this.releasers = releasers;
		this.owners = new OwnerIds(instanceIds);
		this.heartbeat = new Heartbeat(time, this::runDueWork, this::isIdle);
		this.locks = new LockTable(this, this.owners, this.heartbeat);
		this.runner = new EffectRunner(this.heartbeat, listeners);
		this.admission = new AdmissionControl(this.heartbeat, policy.timeout, time.nanos());
		this.pendingReleases = new PendingReleases(this.locks, this.admission, gateway, this.heartbeat, this.runner,
				time, policy.timeout, rejections);
		StoreListener messages = new StoreEventHandler(this.locks, this.owners, this.pendingReleases, this.runner,
				policy.fastPolling, time);
		this.sender = new CommandSender(gateway, this.admission, messages);
		this.maintenance = new LockMaintenance(this.locks, this.pendingReleases, this.admission, this.sender, gateway,
				messages, this.runner, listeners, this.overdue);
		gateway.addLossListener(messages);
	}

	// The heartbeat is created before its work, whose parts need it.
	private void runDueWork(long now) {
		this.maintenance.runDueWork(now);
	}

	private boolean isIdle() {
		return this.maintenance.isIdle();
	}

	private void watchPool(Waiter waiter) {
		this.pools.computeIfAbsent(Objects.requireNonNull(waiter.pool), this::newPoolDetector).watch(waiter);
	}

	private PoolDeadlockDetector newPoolDetector(HeldPool pool) {
		return new PoolDeadlockDetector(this.locks, this.waitLimits, this.time, this.rejections, this.listeners, pool);
	}

	LockTable locks() {
		return this.locks;
	}

	OverdueHolds overdue() {
		return this.overdue;
	}

	/** Lets tests check that nothing is left to release. */
	Collection<Release> pendingReleases() {
		return this.pendingReleases.all();
	}

	Acquirer newAcquirer(LockSettings settings, DeadlockDetector deadlocks, Supplier<@Nullable HeldPool> heldPools) {
		return new Acquirer(this.locks, this.admission, this.gateway.gate(), this.time, this.policy.timeout,
				this.gateway.traits(), this.rejections, this.listeners, this.callers, settings,
				new Reentry(this.locks, this.successors, this.time, this.rejections), deadlocks, heldPools);
	}

	DeadlockDetector newDeadlockDetector(DeadlockDetection mode) {
		WaitForGraph graph = new WaitForGraph(this.gateway, this.owners, this.time, this.policy.timeout);
		return new DeadlockDetector(mode, this.locks, this.time, this.gateway.traits(), this.policy.instance,
				this.rejections, this.listeners, graph, this.owners);
	}

	Shutdown newShutdown(Duration grace) {
		return new Shutdown(this.locks, this.pendingReleases, this.gateway, this.heartbeat, this.time,
				this.policy.timeout, this.rejections, this.listeners, grace);
	}

	@Override
	public LocalLock newLock(LockKey key, Object id) {
		return new LocalLock(key, id, this.locks, this, this.policy, this.time, this.runner, this.admission,
				this.sender, this.pendingReleases, this.waitLimits, this.poolWatcher, this.rejections);
	}

	@Override
	public Bid newBid(LocalLock lock, Waiter creator, long now) {
		String owner = (lock.id instanceof String id) ? id : this.owners.next();
		return new Bid(lock, owner, creator, now, this, this.policy, this.admission, this.sender, this.gateway,
				this.pendingReleases, this.rejections, this.listeners);
	}

	@Override
	public Grant newGrant(Bid bid, Acquired acquired, long sentAt, long now) {
		return new Grant(bid, acquired, sentAt, now, this.locks, this.admission, this.sender, this.gateway,
				this.rejections);
	}

	@Override
	public CriticalSection newSection(LocalLock lock, Grant grant, Waiter waiter, Origin origin, long now) {
		return new CriticalSection(lock, grant, waiter, origin, now, this, this.time, this.gateway, this.rejections,
				this.listeners);
	}

	@Override
	public DefaultLockLease newLease(CriticalSection section, String name) {
		return new DefaultLockLease(section, name, this.policy, this.time, this.gateway, this.rejections,
				this.listeners, this.successors, this.callers, this.releasers);
	}

}
