/** Tests for the RabbitMQ lock store auto-configuration. */
@NullMarked
package dev.distributedlock.store.rabbitmq.autoconfigure;

import org.jspecify.annotations.NullMarked;
