/** Tests for the Kafka lock store auto-configuration. */
@NullMarked
package dev.distributedlock.store.kafka.autoconfigure;

import org.jspecify.annotations.NullMarked;
