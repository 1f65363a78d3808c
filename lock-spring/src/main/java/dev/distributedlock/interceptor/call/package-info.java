/**
 * Runs calls to locked methods.
 *
 * <pre>
 * DistributedLockAdvisor       selects the locked methods, and the kind of call by their return type:
 *   BlockingCall               until the method has returned
 *   JobCalls                   the same for scheduled jobs, through JobLocks
 *   StageCall                  until its stage is complete; on an event loop, PublisherCall
 *   PublisherCall              until the subscription has ended; LocksOfSubscription
 *   CoroutineCall              until the coroutine has ended: suspending functions and flows,
 *                              through PublisherCall; LeasesOfCoroutine
 *   TransactionLockAdvisor     until its transaction has ended; TransactionLine
 * DetachedCall                 a call that continues after its proxy has returned
 * ArgumentValidation               puts argument validation before the lock
 * </pre>
 *
 * The registry's LockSequence acquires the locks of a call. A blocking call uses it
 * through the LockTemplate, as LockOperations does.
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.call;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
