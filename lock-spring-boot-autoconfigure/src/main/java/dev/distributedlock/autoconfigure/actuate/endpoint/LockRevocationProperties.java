package dev.distributedlock.autoconfigure.actuate.endpoint;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for revoking locks held by other instances.
 *
 * @param enabled Whether authorized users can revoke a lock held by any instance through
 * the locks endpoint. Also requires unrestricted access to the endpoint.
 */
@ConfigurationProperties("distributed-lock.revocation")
record LockRevocationProperties(boolean enabled) {

}
