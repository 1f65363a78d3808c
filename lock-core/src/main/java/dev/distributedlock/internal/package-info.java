/**
 * Types that the modules of this library share: the locks of a thread, the acquisition of
 * several locks, and the hooks for transactions and tracing. They are not part of the API
 * and may change in any release.
 */
@Internal
@NullMarked
package dev.distributedlock.internal;

import org.jspecify.annotations.NullMarked;
