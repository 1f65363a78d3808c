/**
 * Tests for the Kubernetes lock store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.kubernetes.autoconfigure;

import org.jspecify.annotations.NullMarked;
