/**
 * Tests of the store on MongoDB.
 */
@NullMarked
package dev.distributedlock.store.mongodb;

import org.jspecify.annotations.NullMarked;
