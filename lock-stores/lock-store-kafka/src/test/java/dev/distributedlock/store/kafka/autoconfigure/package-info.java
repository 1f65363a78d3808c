/** Tests of the auto-configuration of the store on Kafka. */
@NullMarked
package dev.distributedlock.store.kafka.autoconfigure;

import org.jspecify.annotations.NullMarked;
