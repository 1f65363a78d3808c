/**
 * Tests of the store on Kubernetes, on real servers.
 */
@NullMarked
package dev.distributedlock.backend.kubernetes;

import org.jspecify.annotations.NullMarked;
