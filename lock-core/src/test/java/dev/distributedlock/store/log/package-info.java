/** Tests for the common parts of stores on a replicated log. */
@NullMarked
package dev.distributedlock.store.log;

import org.jspecify.annotations.NullMarked;
