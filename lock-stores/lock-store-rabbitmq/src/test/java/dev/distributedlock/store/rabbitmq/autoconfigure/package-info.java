/** Tests of the auto-configuration of the store on RabbitMQ. */
@NullMarked
package dev.distributedlock.store.rabbitmq.autoconfigure;

import org.jspecify.annotations.NullMarked;
