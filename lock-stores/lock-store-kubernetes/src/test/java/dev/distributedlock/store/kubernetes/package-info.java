/**
 * Tests of the store on Kubernetes, on real servers.
 */
@NullMarked
package dev.distributedlock.store.kubernetes;

import org.jspecify.annotations.NullMarked;
