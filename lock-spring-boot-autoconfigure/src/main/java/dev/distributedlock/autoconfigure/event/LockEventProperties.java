package dev.distributedlock.autoconfigure.event;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for publishing lock events as application events.
 *
 * @param enabled Whether lock events are published as application events, provided that
 * they have listeners.
 */
@ConfigurationProperties("distributed-lock.events")
record LockEventProperties(@DefaultValue("true") boolean enabled) {

}
