/**
 * Adapters for the lock libraries that are compared, including this one.
 */
@NullMarked
package dev.distributedlock.benchmarks.rival;

import org.jspecify.annotations.NullMarked;
