/**
 * Auto-configuration of the store over a quorum of independent Redis servers.
 */
@Internal
@NullMarked
package dev.distributedlock.store.redlock.autoconfigure;

import dev.distributedlock.Internal;
import org.jspecify.annotations.NullMarked;
