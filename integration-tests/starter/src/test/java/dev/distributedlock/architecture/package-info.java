/**
 * The rules that keep the layers of this library separate, and tests that each of them
 * can fail.
 */
@NullMarked
package dev.distributedlock.architecture;

import org.jspecify.annotations.NullMarked;
