/**
 * Tests for the JDBC store.
 */
@NullMarked
package dev.distributedlock.store.jdbc;

import org.jspecify.annotations.NullMarked;
