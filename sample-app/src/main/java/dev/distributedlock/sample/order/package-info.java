/**
 * Orders, which are charged once, no matter how often a client sends the request.
 */
@NullMarked
package dev.distributedlock.sample.order;

import org.jspecify.annotations.NullMarked;
