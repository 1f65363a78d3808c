/**
 * Tests of the auto-configuration of the store in a relational database.
 */
@NullMarked
package dev.distributedlock.store.jdbc.autoconfigure;

import org.jspecify.annotations.NullMarked;
