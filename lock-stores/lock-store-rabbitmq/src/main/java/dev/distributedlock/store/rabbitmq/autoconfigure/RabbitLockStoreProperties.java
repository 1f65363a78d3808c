package dev.distributedlock.store.rabbitmq.autoconfigure;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the RabbitMQ lock store. Connection settings that are not
 * set here are taken from {@code spring.rabbitmq.stream.*}, or else from the
 * application's AMQP connection factory.
 *
 * @param uris initial nodes, such as 'rabbitmq-stream://a:5552', if they differ from the
 * one in 'spring.rabbitmq.stream'. For a cluster, list all nodes. The user, password and
 * virtual host in the first address are used for locks.
 * @param stream stream that contains the log of all locks. A second stream has the same
 * name with the suffix '-snapshots'.
 * @param createStreams whether to create streams that do not exist
 * @param failFast whether the application fails to start if RabbitMQ cannot be used. When
 * disabled, the application starts and reports the store as down, and locks work as soon
 * as RabbitMQ is available.
 */
@ConfigurationProperties("distributed-lock.rabbitmq")
record RabbitLockStoreProperties(@DefaultValue List<String> uris, @DefaultValue("distributed-locks") String stream,
		@DefaultValue("true") boolean createStreams, @DefaultValue("true") boolean failFast) {

	/** Omits the values because one of them may contain a password. */
	@Override
	public String toString() {
		return "distributed-lock.rabbitmq";
	}

}
