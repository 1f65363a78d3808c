/**
 * Tests for the integration with other lock libraries.
 */
@NullMarked
package dev.distributedlock.benchmarks.rival;

import org.jspecify.annotations.NullMarked;
