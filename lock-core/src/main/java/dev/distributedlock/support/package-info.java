/**
 * Implementations and adapters on top of a {@link dev.distributedlock.LockRegistry}.
 */
@NullMarked
package dev.distributedlock.support;

import org.jspecify.annotations.NullMarked;
