package dev.distributedlock.interceptor.call;

import java.time.Duration;
import java.util.Collection;

import dev.distributedlock.LockKey;

/**
 * Acquires locks that are scoped to the current thread's transaction.
 */
@FunctionalInterface
public interface TransactionLocking {

	/**
	 * Acquires locks until the end of the transaction.
	 * @param keys the identities of the locks
	 * @param wait the maximum time to wait for all of them together, zero to try once
	 * @return {@code false} if another transaction held one of them for the whole time;
	 * the locks acquired so far are kept
	 * @throws InterruptedException if the thread is interrupted while it waits
	 * @throws IllegalStateException if there is no transaction
	 */
	boolean lock(Collection<LockKey> keys, Duration wait) throws InterruptedException;

}
