/**
 * Tests of the auto-configuration of the store on Consul.
 */
@NullMarked
package dev.distributedlock.store.consul.autoconfigure;

import org.jspecify.annotations.NullMarked;
