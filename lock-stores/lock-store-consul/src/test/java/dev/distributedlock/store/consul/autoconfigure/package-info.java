/**
 * Tests for the Consul lock store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.consul.autoconfigure;

import org.jspecify.annotations.NullMarked;
