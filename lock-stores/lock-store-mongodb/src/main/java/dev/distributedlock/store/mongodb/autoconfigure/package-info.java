/**
 * Auto-configuration for the MongoDB lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.mongodb.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
