/**
 * Tests for the MongoDB lock store.
 */
@NullMarked
package dev.distributedlock.store.mongodb;

import org.jspecify.annotations.NullMarked;
