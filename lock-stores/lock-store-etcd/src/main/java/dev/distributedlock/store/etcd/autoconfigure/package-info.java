/**
 * Auto-configuration of the store on etcd.
 */
@Internal
@NullMarked
package dev.distributedlock.store.etcd.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
