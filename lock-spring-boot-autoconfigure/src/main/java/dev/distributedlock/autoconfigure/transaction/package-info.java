/**
 * Auto-configuration of locks in transactions.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.transaction;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
