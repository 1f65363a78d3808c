/**
 * The SPI for stores: {@link dev.distributedlock.store.LockStore}, the
 * {@linkplain dev.distributedlock.store.StoreTraits traits} that describe what a store
 * supports, and the {@linkplain dev.distributedlock.store.StoreListener listener} that
 * receives its messages.
 */
@NullMarked
package dev.distributedlock.store;

import org.jspecify.annotations.NullMarked;
