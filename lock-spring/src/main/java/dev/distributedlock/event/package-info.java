/**
 * Lock events as Spring application events:
 * {@link dev.distributedlock.event.LockAcquiredEvent},
 * {@link dev.distributedlock.event.LockNotAcquiredEvent},
 * {@link dev.distributedlock.event.LockReleasedEvent},
 * {@link dev.distributedlock.event.LockRenewalFailedEvent} and
 * {@link dev.distributedlock.LockLostEvent}.
 *
 * <pre>
 * &#64;EventListener
 * void alert(LockLostEvent loss) { ... }
 * </pre>
 * <p>
 * Events are delivered in the order in which they occurred, on a dedicated thread.
 * Listeners may therefore be slow or fail without affecting the locks, but they see none
 * of the context (transaction, security, MDC) of the originating thread. Events without a
 * listener are not created. Code that must react synchronously, and that returns quickly,
 * should implement {@link dev.distributedlock.LockListener}.
 */
@NullMarked
package dev.distributedlock.event;

import org.jspecify.annotations.NullMarked;
