/**
 * Auto-configuration of the store on RabbitMQ.
 */
@Internal
@NullMarked
package dev.distributedlock.store.rabbitmq.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
