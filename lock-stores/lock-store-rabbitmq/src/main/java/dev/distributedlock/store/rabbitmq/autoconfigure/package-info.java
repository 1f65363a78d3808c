/**
 * Auto-configuration for the RabbitMQ lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.rabbitmq.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
