/**
 * Reports of the build. Not part of the library.
 */
@NullMarked
package dev.distributedlock.build;

import org.jspecify.annotations.NullMarked;
