/**
 * Auto-configuration of the HTTP responses to lock exceptions.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.web;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
