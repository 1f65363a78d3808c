/**
 * What the benchmarks share: load generators, child processes, the delay proxy, settings,
 * statistics and reports.
 */
@NullMarked
package dev.distributedlock.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
