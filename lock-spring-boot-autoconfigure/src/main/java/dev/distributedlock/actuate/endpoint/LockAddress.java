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
package dev.distributedlock.actuate.endpoint;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

/**
 * The parameters with which a request identifies a lock. They accept every form in which
 * a lock is shown.
 *
 * @param name the name of the lock, or the key of a lock without a name
 * @param key the value of the key, or the key as it is shown
 * @param identity the full identity, or the key as it is shown
 */
record LockAddress(String name, @Nullable String key, @Nullable String identity) {

	private static final Pattern FINGERPRINT = Pattern.compile("(?:.*:)?(sha256/[0-9a-f]{8})");

	LockAddress {
		if (key != null && identity != null) {
			throw LocksEndpoint.invalid("Specify either 'key' or 'identity', not both", null);
		}
	}

	boolean isNameOnly() {
		return this.key == null && this.identity == null;
	}

	/** Returns the fingerprint, {@code null} if the parameters do not look like one. */
	@Nullable String fingerprint() {
		Matcher shown = FINGERPRINT.matcher((this.key != null) ? this.key : String.valueOf(this.identity));
		return shown.matches() ? shown.group(1) : null;
	}

	/** Returns the keys that may be meant literally, the most likely one first. */
	List<LockKey> keys(LockFinder finder) {
		try {
			List<LockKey> prefixes = finder.prefixes(this.name);
			if (this.key == null) {
				return (this.identity != null) ? List.of(LockKey.parse(this.identity)) : prefixes;
			}
			boolean unnamed = finder.hasKeysWithoutName(this.name);
			LockKey value = unnamed ? LockKey.of(this.key) : LockKey.of(this.name, this.key);
			Optional<LockKey> shown = asShown(this.key)
				.filter((it) -> unnamed || prefixes.stream().anyMatch(it::isWithin));
			return Stream.concat(Stream.of(value), shown.stream()).distinct().toList();
		}
		catch (InvalidLockKeyException ex) {
			throw LocksEndpoint.invalid("Not a valid lock identity", ex);
		}
	}

	/** Where keys are not hidden, lists and logs show their full identities. */
	private static Optional<LockKey> asShown(String key) {
		try {
			return Optional.of(LockKey.parse(key));
		}
		catch (InvalidLockKeyException ex) {
			return Optional.empty();
		}
	}

}
