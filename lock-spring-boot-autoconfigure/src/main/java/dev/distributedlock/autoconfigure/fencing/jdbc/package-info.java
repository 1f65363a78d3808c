/**
 * Auto-configuration of the fencing guard for relational databases.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.fencing.jdbc;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
