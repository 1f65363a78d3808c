/**
 * Auto-configuration for the etcd lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.etcd.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
