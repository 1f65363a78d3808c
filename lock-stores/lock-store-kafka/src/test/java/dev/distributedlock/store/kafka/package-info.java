/** Tests of the store on Kafka, on brokers in the JVM. */
@NullMarked
package dev.distributedlock.store.kafka;

import org.jspecify.annotations.NullMarked;
