/**
 * Auto-configuration for the Kubernetes lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.kubernetes.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
