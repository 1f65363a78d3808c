/**
 * Configuration support shared by all stores, and auto-configuration for the in-memory
 * store.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.store;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
