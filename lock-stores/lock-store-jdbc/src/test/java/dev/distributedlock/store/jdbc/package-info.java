/**
 * Tests of the store in a relational database.
 */
@NullMarked
package dev.distributedlock.store.jdbc;

import org.jspecify.annotations.NullMarked;
