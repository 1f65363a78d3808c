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
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Translates the store's messages into events of the affected locks.
 */
final class StoreEventHandler implements StoreListener {

	private final Engine engine;

	StoreEventHandler(Engine engine) {
		this.engine = engine;
	}

	@Override
	public void granted(StoreListener.Grant message) {
		// Several registries may share one store instance.
		if (!this.engine.isOwn(message.owner())) {
			return;
		}
		LocalLock lock = find(message.key(), message.owner());
		if (lock != null) {
			this.engine.dispatch(lock, (now, effects) -> lock.onGrantMessage(message, now, effects));
		}
		else {
			Queue<Runnable> effects = new ArrayDeque<>(1);
			this.engine.pendingReleases.add(message, this.engine.now(), effects);
			this.engine.perform(effects);
		}
	}

	@Override
	public void mayBeFree(LockKey key) {
		this.engine.forEach((lock) -> {
			if (lock.key.equals(key)) {
				this.engine.dispatch(lock, lock::wake);
			}
		});
	}

	@Override
	public void resumed() {
		this.engine.forEach((lock) -> this.engine.dispatch(lock, lock::wake));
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
		LocalLock lock = find(key, owner);
		if (lock != null) {
			this.engine.dispatch(lock, (now, effects) -> lock.ended(owner, reason, now, effects));
		}
	}

	private @Nullable LocalLock find(LockKey key, String owner) {
		LocalLock alone = this.engine.locks.get(owner);
		return (alone != null) ? alone : this.engine.locks.get(key);
	}

}
