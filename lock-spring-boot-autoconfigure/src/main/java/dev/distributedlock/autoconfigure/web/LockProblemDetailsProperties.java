package dev.distributedlock.autoconfigure.web;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the problem details of lock exceptions.
 *
 * @param enabled Whether lock exceptions are converted to RFC 9457 problem details,
 * unless an exception handler in the application explicitly handles them.
 * @param includeMessage Whether the problem detail includes the exception message. The
 * message contains the store, the name of the instance that holds the lock, and the
 * fingerprint of the key, or the key itself if 'distributed-lock.logging.keys' is
 * 'plain'.
 */
@ConfigurationProperties("distributed-lock.web.problem-details")
record LockProblemDetailsProperties(@DefaultValue("true") boolean enabled, boolean includeMessage) {

}
