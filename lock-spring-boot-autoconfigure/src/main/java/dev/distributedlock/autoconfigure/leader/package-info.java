/**
 * The leader elections that an application configures.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.leader;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
