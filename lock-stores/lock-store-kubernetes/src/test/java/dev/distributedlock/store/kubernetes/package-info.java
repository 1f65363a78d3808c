/**
 * Tests for the Kubernetes lock store, on real servers.
 */
@NullMarked
package dev.distributedlock.store.kubernetes;

import org.jspecify.annotations.NullMarked;
