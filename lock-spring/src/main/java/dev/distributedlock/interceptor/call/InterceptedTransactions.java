package dev.distributedlock.interceptor.call;

import dev.distributedlock.internal.LockTransactions;
import org.aopalliance.intercept.MethodInvocation;

/**
 * {@link LockTransactions} that depend on the called method, which may suspend the
 * caller's transaction.
 */
public interface InterceptedTransactions extends LockTransactions {

	/**
	 * Returns the transactions for one call on the current thread.
	 * @param invocation the call
	 * @return the instance to use for this call
	 */
	LockTransactions forCall(MethodInvocation invocation);

}
