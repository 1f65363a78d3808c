/**
 * Planted: an internal package.
 */
@Internal
package dev.distributedlock.architecture.planted.engine;

import dev.distributedlock.internal.Internal;
