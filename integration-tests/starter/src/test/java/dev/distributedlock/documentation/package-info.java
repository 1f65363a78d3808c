/**
 * Tests that compare the documentation with the sources.
 */
@NullMarked
package dev.distributedlock.documentation;

import org.jspecify.annotations.NullMarked;
