/**
 * Tests of the auto-configuration of the store on MongoDB.
 */
@NullMarked
package dev.distributedlock.store.mongodb.autoconfigure;

import org.jspecify.annotations.NullMarked;
