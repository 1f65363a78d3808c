/**
 * Auto-configuration of the store in a relational database.
 */
@Internal
@NullMarked
package dev.distributedlock.store.jdbc.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
