/**
 * Auto-configuration of the store on Consul.
 */
@Internal
@NullMarked
package dev.distributedlock.store.consul.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
