/**
 * Tests for a whole application during an outage of a real Redis, and for the tables of
 * all faults.
 */
@NullMarked
package dev.distributedlock.faults;

import org.jspecify.annotations.NullMarked;
