/** Tests for the Kafka lock store, on brokers in the JVM. */
@NullMarked
package dev.distributedlock.store.kafka;

import org.jspecify.annotations.NullMarked;
