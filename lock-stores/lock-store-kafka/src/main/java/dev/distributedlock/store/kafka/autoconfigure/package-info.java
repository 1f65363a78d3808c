/**
 * Auto-configuration of the store on Kafka.
 */
@Internal
@NullMarked
package dev.distributedlock.store.kafka.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
