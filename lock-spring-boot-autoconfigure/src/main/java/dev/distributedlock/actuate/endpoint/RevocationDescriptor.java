package dev.distributedlock.actuate.endpoint;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Describes the outcome of a request to revoke a grant.
 *
 * @param name the name of the lock
 * @param key the identity of the lock or its fingerprint
 * @param token the fencing token of the grant
 * @param revoked whether the grant was revoked
 * @param holder the name of the instance that held the lock, {@code null} if the grant
 * was not revoked or the holder is unknown
 * @param reason why the grant was not revoked, {@code null} if it was
 */
record RevocationDescriptor(String name, String key, long token, boolean revoked, @Nullable String holder,
		@Nullable String reason) implements OperationResponseBody {
}
