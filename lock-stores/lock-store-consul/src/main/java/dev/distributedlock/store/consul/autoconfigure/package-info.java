/**
 * Auto-configuration for the Consul lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.consul.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
