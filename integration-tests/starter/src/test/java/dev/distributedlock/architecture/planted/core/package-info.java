/**
 * Planted: an internal package.
 */
@Internal
package dev.distributedlock.architecture.planted.core;

import dev.distributedlock.Internal;
