/**
 * Tests of the auto-configuration of the store on Kubernetes.
 */
@NullMarked
package dev.distributedlock.store.kubernetes.autoconfigure;

import org.jspecify.annotations.NullMarked;
