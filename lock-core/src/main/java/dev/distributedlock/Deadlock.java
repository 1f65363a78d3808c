package dev.distributedlock;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A cycle of callers that wait for each other's locks.
 *
 * @param age how long before the creation of this object the deadlock was detected by
 * this instance
 * @param cycle the locks of the cycle; the holder of each waits for the next one, and the
 * holder of the last one waits for the first
 * @see DeadlockDetection
 */
public record Deadlock(Duration age, List<Member> cycle) {

	public Deadlock {
		Objects.requireNonNull(age, "'age' must not be null");
		cycle = List.copyOf(cycle);
	}

	/**
	 * A lock in a deadlock cycle, with its holder. The store may have truncated very long
	 * names.
	 *
	 * @param name the name of the lock
	 * @param fingerprint the {@linkplain LockKeyDisplay#FINGERPRINT fingerprint} of its
	 * key
	 * @param instance the name of the instance that holds it
	 */
	public record Member(String name, String fingerprint, String instance) {

	}

}
