/**
 * Tests for the command line of the benchmarks.
 */
@NullMarked
package dev.distributedlock.benchmarks;

import org.jspecify.annotations.NullMarked;
