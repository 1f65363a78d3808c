/**
 * Starts real lock servers if none are running, and shares them among all instances on
 * the machine.
 */
@NullMarked
package dev.distributedlock.sample.embedded;

import org.jspecify.annotations.NullMarked;
