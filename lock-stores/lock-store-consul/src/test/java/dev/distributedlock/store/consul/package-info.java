/**
 * Tests of the store on Consul, on real servers.
 */
@NullMarked
package dev.distributedlock.store.consul;

import org.jspecify.annotations.NullMarked;
