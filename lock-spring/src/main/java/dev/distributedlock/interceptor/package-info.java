/**
 * Turns annotated methods into calls that run under locks. Each of the following packages
 * depends only on those below it:
 *
 * <pre>
 * validation     start-up checks for locks that cannot work
 * call           calls of locked methods: blocking, asynchronous, reactive, coroutines
 * declaration    reads annotations and configuration into LockOperations, once per class
 * expression     keys
 * </pre>
 *
 * This package contains what all of them need: the place where a lock is declared
 * ({@code DeclarationSite}), the exception for a declaration that cannot work, the method
 * that a call arrives at ({@code CalledMethod}), and a view of methods as their source
 * declares them ({@code KotlinFunctions}). Types are public for use by the other
 * packages, not by applications.
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
