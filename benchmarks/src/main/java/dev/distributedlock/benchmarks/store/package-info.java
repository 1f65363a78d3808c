/**
 * The stores under test: starts their servers, opens locks on them and reads their
 * statistics.
 */
@NullMarked
package dev.distributedlock.benchmarks.store;

import org.jspecify.annotations.NullMarked;
