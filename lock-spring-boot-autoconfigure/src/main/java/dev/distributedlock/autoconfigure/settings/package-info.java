/**
 * The properties of the library, and what they become.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.settings;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
