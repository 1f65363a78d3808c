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

import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.store.AcquireResult.Acquired;

/**
 * Creates the objects that exist for each key or acquisition, so that their creators do
 * not have to know their collaborators.
 */
interface LockFactory {

	/**
	 * Creates a lock without callers.
	 * @param id the key, or the owner id of its only caller
	 */
	LocalLock newLock(LockKey key, Object id);

	Bid newBid(LocalLock lock, Waiter creator, long now);

	Grant newGrant(Bid bid, Acquired acquired, long sentAt, long now);

	CriticalSection newSection(LocalLock lock, Grant grant, Waiter waiter, Origin origin, long now);

	DefaultLockLease newLease(CriticalSection section, String name);

}
