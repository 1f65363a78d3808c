/**
 * Auto-configuration of the store on Kubernetes.
 */
@Internal
@NullMarked
package dev.distributedlock.backend.kubernetes.autoconfigure;

import dev.distributedlock.Internal;
import org.jspecify.annotations.NullMarked;
