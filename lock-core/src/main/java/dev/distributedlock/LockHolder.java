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
package dev.distributedlock;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import dev.distributedlock.internal.LockModes;
import org.jspecify.annotations.Nullable;

/**
 * The holder of a lock, as reported by the store.
 * <p>
 * Immutable.
 */
public final class LockHolder {

	private final String instance;

	private final long token;

	private final @Nullable Duration heldFor;

	private final @Nullable Duration remaining;

	private final int others;

	private final int maxHolders;

	private LockHolder(String instance, long token, @Nullable Duration heldFor, @Nullable Duration remaining,
			int others, int maxHolders) {
		this.instance = instance;
		this.token = token;
		this.heldFor = heldFor;
		this.remaining = remaining;
		this.others = others;
		this.maxHolders = maxHolders;
	}

	/**
	 * Creates a holder without other holders, with an unknown mode.
	 * @param instance the name of the holding instance
	 * @param token the fencing token of the holder
	 * @param heldFor how long it has held the lock
	 * @param remaining how long the store keeps the lock
	 */
	public LockHolder(String instance, long token, @Nullable Duration heldFor, @Nullable Duration remaining) {
		this(instance, token, heldFor, remaining, 0, 0);
	}

	/**
	 * Returns a copy with the given number of other holders.
	 * @param others the number
	 * @return the copy
	 */
	public LockHolder withOthers(int others) {
		return new LockHolder(this.instance, this.token, this.heldFor, this.remaining, others, this.maxHolders);
	}

	/**
	 * Returns a copy with the given mode.
	 * @param maxHolders how many may hold the lock at a time
	 * @return the copy
	 */
	public LockHolder withMaxHolders(int maxHolders) {
		return new LockHolder(this.instance, this.token, this.heldFor, this.remaining, this.others, maxHolders);
	}

	/**
	 * Returns the mode in readable form.
	 * @return {@code exclusive}, {@code shared}, {@code permits=3}, or {@code unknown}
	 */
	public String mode() {
		return LockModes.name(this.maxHolders);
	}

	/**
	 * Returns the name of the holding instance.
	 * @return the value
	 */
	public String instance() {
		return this.instance;
	}

	/**
	 * Returns the fencing token of the holder.
	 * @return the value
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Returns how long it has held the lock, {@code null} if the store does not know.
	 * @return the value, {@code null} if it is not set
	 */
	public @Nullable Duration heldFor() {
		return this.heldFor;
	}

	/**
	 * Returns how long the store keeps the lock without a further renewal, {@code null}
	 * if the store does not know.
	 * @return the value, {@code null} if it is not set
	 */
	public @Nullable Duration remaining() {
		return this.remaining;
	}

	/**
	 * Returns the number of other holders.
	 * @return the value
	 */
	public int others() {
		return this.others;
	}

	/**
	 * Returns how many may hold the lock at a time while the current holders have it: 1,
	 * {@link LockRequest#SHARED} or a number of permits; 0 if unknown.
	 * @return the value
	 */
	public int maxHolders() {
		return this.maxHolders;
	}

	private List<?> values() {
		return Arrays.asList(this.instance, this.token, this.heldFor, this.remaining, this.others, this.maxHolders);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof LockHolder that && values().equals(that.values());
	}

	@Override
	public int hashCode() {
		return values().hashCode();
	}

	@Override
	public String toString() {
		return "LockHolder[instance=" + this.instance + ", token=" + this.token + ", heldFor=" + this.heldFor
				+ ", remaining=" + this.remaining + ", others=" + this.others + ", maxHolders=" + this.maxHolders + "]";
	}

}
