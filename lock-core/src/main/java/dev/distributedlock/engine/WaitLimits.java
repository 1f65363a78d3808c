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

import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.internal.hook.HeldPool;
import dev.distributedlock.internal.hook.RequestThreads;
import org.jspecify.annotations.Nullable;

/**
 * Counts the waiting callers in this JVM, and rejects those beyond a limit.
 */
final class WaitLimits {

	/*-
	 * An explicit max-waiting limits all callers of a lock name, and replaces the default
	 * limits. These reject a caller only if its wait takes something from other requests:
	 *
	 * - a thread of the web server (RequestThreads);
	 * - memory, which is all that limits asynchronous callers and virtual threads.
	 *
	 * Callers that hold a database connection are only counted. PoolDeadlockDetector warns about them,
	 * and resolves a deadlock of the pool.
	 *
	 * Callers that are granted their lock without a wait never get here.
	 */

	/** The default limit for each lock name, which only bounds memory. */
	private static final int MAX_WAITING = 100_000;

	/** The number of waiting callers by lock name or pool id. */
	private final ConcurrentHashMap<Object, Integer> waiting = new ConcurrentHashMap<>();

	private final RequestThreads.Lookup servers;

	WaitLimits(RequestThreads.Lookup servers) {
		this.servers = servers;
	}

	/**
	 * Counts a caller that has to wait.
	 * @param holder the section that holds the lock in this JVM, if known
	 * @param forStore whether the caller waits for a failing store rather than for a
	 * holder. Such callers are not limited; otherwise, a short outage would reject
	 * callers of uncontended locks
	 * @return {@code null} if the caller may wait, or else the reason why not, in which
	 * case it is not counted
	 */
	@Nullable String enter(Waiter waiter, @Nullable CriticalSection holder, boolean forStore) {
		String name = waiter.request().name();
		Integer explicit = waiter.call.maxWaiting();
		int max = (explicit != null) ? explicit : MAX_WAITING;
		int ofName = this.waiting.merge(name, 1, Integer::sum);
		if (waiter.pool != null) {
			this.waiting.merge(waiter.pool.id(), 1, Integer::sum);
		}
		String reason = (!forStore && max != 0 && ofName > max)
				? max + " callers of this instance already wait for locks of this name. Next step: do less under "
						+ "the lock, or raise distributed-lock.locks." + name + ".max-waiting"
				: enterServer(waiter, holder, explicit == null && !forStore);
		if (reason != null) {
			leave(waiter);
		}
		return reason;
	}

	private @Nullable String enterServer(Waiter waiter, @Nullable CriticalSection holder, boolean limited) {
		ResolvedRequest call = waiter.call;
		RequestThreads server = serverOf(call.thread());
		if (server == null) {
			return null;
		}
		boolean heldHere = holder != null && serverOf(holder.thread()) != null;
		Runnable undo = server.enter(call.request().name(), heldHere ? call.key() : null, limited);
		if (undo == null) {
			return server.rejection(call.request().name());
		}
		waiter.enteredServer(undo);
		return null;
	}

	/** Counts a holder that has no shared line, so that no waiter would count it. */
	void beginHolding(Waiter holder) {
		RequestThreads server = holder.call.bypassesLocalQueue() ? serverOf(holder.thread()) : null;
		if (server != null) {
			holder.enteredServer(server.hold());
		}
	}

	private @Nullable RequestThreads serverOf(@Nullable Thread thread) {
		return (thread != null) ? this.servers.of(thread) : null;
	}

	/** Returns whether waiting callers hold more than half of a pool's connections. */
	boolean holdMostOf(HeldPool pool) {
		return this.waiting.getOrDefault(pool.id(), 0) > Math.max(1, pool.size() / 2);
	}

	/** Removes a caller that was counted. */
	void leave(Waiter waiter) {
		leave(waiter.request().name());
		if (waiter.pool != null) {
			leave(waiter.pool.id());
		}
		waiter.leaveServer();
	}

	private void leave(Object what) {
		this.waiting.computeIfPresent(what, (key, number) -> (number == 1) ? null : number - 1);
	}

}
