/**
 * Startup checks for locks that cannot work, or that are likely to behave unexpectedly.
 *
 * <pre>
 * LockStartupChecks         the bean: runs all checks and throws the errors that they collected
 *   ProxyRules              rejects classes and bean definitions that no proxy can lock
 *   InterceptionCheck              rejects methods whose calls do not reach the lock
 *   StoreSupportCheck       rejects locks that the store does not support
 *   TransactionAdviceCheck  rejects locks in transactions that would begin too late, and warns about names used for both kinds of lock
 *   LockTimesCheck          rejects durations that contradict each other
 *   JobsCheck               rejects jobs that would skip each other
 *   CallersReport           warns about listeners that skip, and responses that are sent before the release
 *   SelfInvocations         warns about calls that bypass the proxy
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.validation;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
