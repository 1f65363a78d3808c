/**
 * Configuration properties and their mapping to lock settings.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.settings;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
