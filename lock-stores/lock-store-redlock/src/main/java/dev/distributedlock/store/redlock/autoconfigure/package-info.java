/**
 * Auto-configuration for the Redlock store, a quorum of independent Redis servers.
 */
@Internal
@NullMarked
package dev.distributedlock.store.redlock.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
