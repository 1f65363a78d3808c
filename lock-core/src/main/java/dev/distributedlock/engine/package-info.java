/**
 * The engine: waiting, local lines, re-entry, renewal, loss and shutdown, implemented
 * once for all stores. Independent of Spring. Start reading at
 * {@link dev.distributedlock.engine.DefaultLockRegistry}, which describes the path of a
 * call, and at {@code LocalLock}, the state machine of one key.
 */
@NullMarked
package dev.distributedlock.engine;

import org.jspecify.annotations.NullMarked;
