package dev.distributedlock.store;

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.LockKey;

/**
 * One renewal of a batch.
 *
 * @param key the lock
 * @param owner the owner, which must hold it
 * @param token the first token of the grant, or {@link LockStore#ANY_GRANT}
 * @param lease the lease time
 */
public record RenewCommand(LockKey key, String owner, long token, Duration lease) {

	public RenewCommand {
		Objects.requireNonNull(key, "'key' must not be null");
		Objects.requireNonNull(owner, "'owner' must not be null");
		Objects.requireNonNull(lease, "'lease' must not be null");
	}

}
