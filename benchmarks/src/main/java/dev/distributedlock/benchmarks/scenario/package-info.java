/**
 * The benchmarks and behavior comparisons that can be named on the command line.
 */
@NullMarked
package dev.distributedlock.benchmarks.scenario;

import org.jspecify.annotations.NullMarked;
