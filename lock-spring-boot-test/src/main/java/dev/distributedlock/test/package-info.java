/**
 * Lock support for application tests: {@link dev.distributedlock.test.TestLocks} controls
 * the store, the other instances and the clock; {@link dev.distributedlock.test.LockRace}
 * runs competing callers.
 */
@NullMarked
package dev.distributedlock.test;

import org.jspecify.annotations.NullMarked;
