/**
 * Start-up checks for locks that cannot work, or that work differently than they seem to.
 *
 * <pre>
 * LockStartupChecks         the bean: runs all checks and throws the mistakes that they collected
 *   ProxyRules              rejects classes and bean definitions that no proxy can lock
 *   InterceptionCheck              rejects methods whose calls do not reach the lock
 *   StoreSupportCheck       rejects locks that the store does not support
 *   TransactionAdviceCheck  rejects locks in transactions that would begin too late, and warns of names that are in two places
 *   LockTimesCheck          rejects times that contradict each other
 *   JobsCheck               rejects jobs that would skip each other
 *   CallersReport           warns about listeners that skip, and responses that leave before the release
 *   SelfInvocations         warns about calls that bypass the proxy
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.validation;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
