/**
 * Tests for the benchmark harness.
 */
@NullMarked
package dev.distributedlock.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
