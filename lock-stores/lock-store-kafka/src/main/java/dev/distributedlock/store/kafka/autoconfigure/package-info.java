/**
 * Auto-configuration for the Kafka lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.kafka.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
