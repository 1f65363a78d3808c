/**
 * HTTP responses for locks that could not be acquired or were lost.
 */
@Internal
@NullMarked
package dev.distributedlock.web;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
