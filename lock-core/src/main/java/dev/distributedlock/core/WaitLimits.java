package dev.distributedlock.core;

import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.HeldPool;
import org.jspecify.annotations.Nullable;

/**
 * Counts the callers of this JVM that wait, and refuses those beyond a limit.
 */
final class WaitLimits {

	/*-
	 * Each blocked caller occupies a thread, and often a connection of the application's
	 * database. Without a limit, callers of a few busy locks take them from all other
	 * calls. A caller therefore counts for the name of its lock, whatever its key is, and
	 * for the pool whose connection it holds. Callers that are granted their lock without
	 * a wait never count.
	 */

	/** The number of waiting callers by the name of a lock, or by the id of a pool. */
	private final ConcurrentHashMap<Object, Integer> waiting = new ConcurrentHashMap<>();

	/**
	 * Counts a caller that has to wait.
	 * @param forStore whether it waits for a store that has failed, and not for a holder.
	 * Such callers have no limit, or a short outage would refuse those of free locks
	 * @return {@code null}, or why it must not wait; then it is not counted
	 */
	@Nullable String enter(Waiter waiter, boolean forStore) {
		int most = forStore ? 0 : waiter.call.maxWaiting();
		String name = waiter.call.request().name();
		if (!enter(name, (most != 0) ? most : Integer.MAX_VALUE)) {
			return most + " callers of this instance already wait for locks of this name. Next step: do less under "
					+ "the lock, or raise distributed-lock.locks." + name + ".max-waiting";
		}
		HeldPool pool = waiter.pool;
		if (pool == null || enter(pool.id(), Math.max(1, pool.size() / 2))) {
			return null;
		}
		leave(name);
		return "it is busy, and the callers that wait for locks already hold half of the " + pool.size()
				+ " connections of a database pool, as this one does. Next step: acquire the lock before the "
				+ "transaction or the first query; with JPA, set spring.jpa.open-in-view=false. If a listener begins the "
				+ "transaction, use inTransaction = true";
	}

	private boolean enter(Object what, int most) {
		if (this.waiting.merge(what, 1, Integer::sum) <= most) {
			return true;
		}
		leave(what);
		return false;
	}

	/** Removes a caller that was counted. */
	void leave(Waiter waiter) {
		leave(waiter.call.request().name());
		if (waiter.pool != null) {
			leave(waiter.pool.id());
		}
	}

	private void leave(Object what) {
		this.waiting.computeIfPresent(what, (key, number) -> (number == 1) ? null : number - 1);
	}

}
