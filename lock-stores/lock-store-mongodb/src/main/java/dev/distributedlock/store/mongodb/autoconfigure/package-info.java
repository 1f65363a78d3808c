/**
 * Auto-configuration of the store on MongoDB.
 */
@Internal
@NullMarked
package dev.distributedlock.store.mongodb.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
