/**
 * Tests for the MongoDB lock store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.mongodb.autoconfigure;

import org.jspecify.annotations.NullMarked;
