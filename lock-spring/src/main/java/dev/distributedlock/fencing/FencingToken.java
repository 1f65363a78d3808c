/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.fencing;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.internal.call.LeaseReports;

/**
 * The fencing token of a grant, together with its lock. Tokens of different locks cannot
 * be compared.
 * <p>
 * {@link #current()} returns the token of the lock that the current thread runs under.
 * With several locks, this is the one acquired last. {@link #current(String)} finds a
 * token by the name of its lock, and {@link #all()} returns all of them.
 *
 * @param lockName the name of the lock
 * @param key the identity of the lock
 * @param value the token, larger than that of every earlier grant of the key
 */
public record FencingToken(String lockName, LockKey key, long value) {

	/**
	 * Orders tokens by the UTF-8 bytes of their keys. Several tokens are checked in this
	 * order to avoid deadlocks.
	 */
	public static final Comparator<FencingToken> CANONICAL_ORDER = Comparator
		.comparing((token) -> token.key.value().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

	/**
	 * Stores count tokens from an offset or in microseconds since 1970, which do not
	 * exceed this value until the year 2255.
	 */
	private static final long LARGEST = 1L << 53;

	/**
	 * The exception: versions of 19 digits, as in some Kubernetes clusters, give tokens
	 * from this value up to twice as much. Times in nanoseconds are lower until 2043.
	 */
	private static final long OF_LARGE_VERSIONS = 1L << 61;

	public FencingToken {
		Objects.requireNonNull(lockName, "'lockName' must not be null");
		Objects.requireNonNull(key, "'key' must not be null");
		if (value <= 0) {
			throw new IllegalArgumentException("'value' must be positive but was " + value);
		}
	}

	/**
	 * Returns the token that a remote caller has presented. A number that no store issues
	 * is an error: accepting it would make the guard reject all legitimate holders.
	 */
	static FencingToken presented(LockRequest lock, long value) {
		if (value > LARGEST && (value < OF_LARGE_VERSIONS || value >= 2 * OF_LARGE_VERSIONS)) {
			throw new IllegalArgumentException("The fencing token " + value + " for a lock named '" + lock.name()
					+ "' is outside the ranges that stores issue. The caller must send the token from its lease");
		}
		return new FencingToken(lock.name(), lock.key(), value);
	}

	/**
	 * Returns the token of a lease.
	 * @param lease the lease, which may no longer be valid
	 * @return its token
	 */
	public static FencingToken of(LockLease lease) {
		return new FencingToken(lease.name(), lease.key(), lease.token());
	}

	/**
	 * Returns the token of the innermost lock that the current thread runs under.
	 * @return the token
	 * @throws IllegalStateException if there is none
	 */
	public static FencingToken current() {
		return find().orElseThrow(() -> new IllegalStateException("Thread '" + Thread.currentThread().getName()
				+ "' has no fencing token, because it holds no distributed lock. Call the locked method through "
				+ "its Spring proxy, or pass the lease's token"));
	}

	/**
	 * Returns the token of the innermost lock with the given name that the current thread
	 * runs under.
	 * @param lockName the name of the lock
	 * @return the token
	 * @throws IllegalStateException if there is none
	 */
	public static FencingToken current(String lockName) {
		return LockContext.find((lease) -> lease.name().equals(lockName))
			.map(FencingToken::of)
			.orElseThrow(() -> new IllegalStateException(
					"Thread '" + Thread.currentThread().getName() + "' has no fencing token for a lock named '"
							+ lockName + "', only for " + stream().map(FencingToken::lockName).distinct().toList()));
	}

	/**
	 * Returns the same token as {@link #current()}, if there is one.
	 * @return the token
	 */
	public static Optional<FencingToken> find() {
		return LockContext.find().map(FencingToken::of);
	}

	/**
	 * Returns the tokens of all locks that the current thread runs under, one for each
	 * key. They are in the canonical key order, so that guards that use locks themselves
	 * do not cause deadlocks.
	 * @return the tokens
	 */
	public static List<FencingToken> all() {
		Set<LockKey> seen = new HashSet<>();
		return stream().filter((token) -> seen.add(token.key)).sorted(CANONICAL_ORDER).toList();
	}

	/**
	 * Checks that a conditional statement, such as
	 * {@code update … set …, fence = ? where id = ? and fence <= ?}, has written a row.
	 * @param rows the number of rows that the statement has written
	 * @throws StaleTokenException if it is zero: a later holder has written the row, or
	 * there is no such row
	 */
	public void ensureWritten(int rows) {
		if (rows == 0) {
			throw reported(new StaleTokenException(
					"Write under lock " + lock() + " rejected: the row has seen a larger fencing token than "
							+ this.value + ", or does not exist. Nothing was written by this statement",
					this.lockName, this.value, null));
		}
	}

	/**
	 * Creates the exception with which a guard rejects this token, and reports the
	 * rejection to the lock's listeners.
	 * @param guard a description of the guard that has seen a larger token, used in the
	 * message
	 * @param seen the larger token
	 * @return the exception, to be thrown by the caller
	 */
	public StaleTokenException rejectedBy(String guard, long seen) {
		return reported(
				new StaleTokenException(
						"Write under lock " + lock() + " rejected: its fencing token " + this.value + " is stale: "
								+ guard + " has seen " + seen
								+ ". Another holder has acquired the lock since; acquire the lock " + "again",
						this.lockName, this.value, seen));
	}

	private StaleTokenException reported(StaleTokenException rejection) {
		LockContext.find((lease) -> of(lease).equals(this))
			.ifPresent((lease) -> LeaseReports.of(lease).staleWrite(rejection));
		return rejection;
	}

	/**
	 * Always uses the key's fingerprint, because the message may be sent to another
	 * service.
	 */
	private String lock() {
		return LockKeyDisplay.FINGERPRINT.describe(this.lockName, this.key);
	}

	private static Stream<FencingToken> stream() {
		return LockContext.leases().stream().map(FencingToken::of);
	}

}
