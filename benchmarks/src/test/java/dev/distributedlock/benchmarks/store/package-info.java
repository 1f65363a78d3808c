/**
 * Tests for the monitoring of the stores under test.
 */
@NullMarked
package dev.distributedlock.benchmarks.store;

import org.jspecify.annotations.NullMarked;
