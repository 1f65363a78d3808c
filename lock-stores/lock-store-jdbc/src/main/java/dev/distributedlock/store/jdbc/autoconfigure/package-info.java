/**
 * Auto-configuration for the JDBC lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.jdbc.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
