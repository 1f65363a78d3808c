/**
 * Auto-configuration of the store on Kubernetes.
 */
@Internal
@NullMarked
package dev.distributedlock.store.kubernetes.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
