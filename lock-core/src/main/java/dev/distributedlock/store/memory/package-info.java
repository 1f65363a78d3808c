/**
 * A store in the memory of this JVM, for tests and for applications that run on a single
 * node. A mutex provides exclusion, the ticker provides expiry, and tokens continue from
 * the wall clock, so the semantics match those of a shared store. Other processes are not
 * excluded. This store is used only if it is configured explicitly.
 */
@NullMarked
package dev.distributedlock.store.memory;

import org.jspecify.annotations.NullMarked;
