/**
 * Tests for the JDBC store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.jdbc.autoconfigure;

import org.jspecify.annotations.NullMarked;
