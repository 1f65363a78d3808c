/**
 * Auto-configuration of distributed locks. The sub-packages mirror those of the runtime.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
