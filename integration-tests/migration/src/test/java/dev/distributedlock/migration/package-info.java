/**
 * The code of the migration guide, and tests that run its releases next to each other.
 * The guide shows the lines between {@code tag::} and {@code end::}.
 */
@NullMarked
package dev.distributedlock.migration;

import org.jspecify.annotations.NullMarked;
