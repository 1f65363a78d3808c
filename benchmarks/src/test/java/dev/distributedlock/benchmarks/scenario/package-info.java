/**
 * Tests for the benchmark scenarios and their reports.
 */
@NullMarked
package dev.distributedlock.benchmarks.scenario;

import org.jspecify.annotations.NullMarked;
