/**
 * Tests of the auto-configuration of the store on Kubernetes.
 */
@NullMarked
package dev.distributedlock.backend.kubernetes.autoconfigure;

import org.jspecify.annotations.NullMarked;
