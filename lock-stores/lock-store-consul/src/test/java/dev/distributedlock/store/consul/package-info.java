/**
 * Tests for the Consul lock store, on real servers.
 */
@NullMarked
package dev.distributedlock.store.consul;

import org.jspecify.annotations.NullMarked;
