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
import java.util.Queue;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.StoreListener;

/**
 * Translates the store's messages into events of the affected locks.
 */
final class StoreEventHandler implements StoreListener {

	private final LockTable locks;

	private final OwnerIds owners;

	private final PendingReleases pendingReleases;

	private final EffectRunner runner;

	private final FastPolling fastPolling;

	private final Timeline time;

	StoreEventHandler(LockTable locks, OwnerIds owners, PendingReleases pendingReleases, EffectRunner runner,
			FastPolling fastPolling, Timeline time) {
		this.locks = locks;
		this.owners = owners;
		this.pendingReleases = pendingReleases;
		this.runner = runner;
		this.fastPolling = fastPolling;
		this.time = time;
	}

	@Override
	public void granted(StoreListener.Grant message) {
		this.fastPolling.onMessage();
		// Several registries may share one store instance.
		if (!this.owners.isOwn(message.owner())) {
			return;
		}
		LocalLock lock = this.locks.find(message.key(), message.owner());
		if (lock != null) {
			lock.dispatch((now, effects) -> lock.onGrantMessage(message, now, effects));
		}
		else {
			Queue<Runnable> effects = new ArrayDeque<>(1);
			this.pendingReleases.add(message, this.time.nanos(), effects);
			this.runner.run(effects);
		}
	}

	@Override
	public void mayBeFree(LockKey key) {
		this.locks.all().forEach((lock) -> {
			if (lock.key.equals(key)) {
				lock.dispatch(lock::wake);
			}
		});
	}

	@Override
	public void resumed() {
		this.fastPolling.onMessage();
		this.locks.all().forEach((lock) -> lock.dispatch(lock::wake));
	}

	@Override
	public void lost(LockKey key, String owner) {
		ended(key, owner, Reason.NOT_HELD);
	}

	@Override
	public void revoked(LockKey key, String owner) {
		ended(key, owner, Reason.REVOKED);
	}

	private void ended(LockKey key, String owner, Reason reason) {
		LocalLock lock = this.locks.find(key, owner);
		if (lock != null) {
			lock.dispatch((now, effects) -> lock.ended(owner, reason, now, effects));
		}
	}

}
