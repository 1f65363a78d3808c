/**
 * Turns annotated methods into calls that run under locks. Each of the following packages
 * depends only on those below it:
 *
 * <pre>
 * validation     startup checks for locks that cannot work
 * call           calls to locked methods: blocking, asynchronous, reactive, coroutines
 * declaration    reads annotations and configuration into LockedMethods, once per class
 * expression     keys
 * </pre>
 *
 * This package contains what all of them need: the place where a lock is declared
 * ({@code DeclarationSite}), the exception for a declaration that cannot work, the target
 * method of a call ({@code CalledMethod}), and a view of methods as their source declares
 * them ({@code KotlinFunctions}). Types are public for use by the other packages, not by
 * applications.
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
