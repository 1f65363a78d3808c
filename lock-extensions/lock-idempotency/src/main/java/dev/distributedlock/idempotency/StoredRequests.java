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
package dev.distributedlock.idempotency;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.internal.Sha256;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.StringUtils;

/**
 * The form in which the table has {@link RequestDigests}. With a secret, each digest is
 * replaced by its HMAC, so that a reader of the table cannot check guesses. Thread-safe.
 */
/*-
 * The ID of a row never depends on the secret. Otherwise a call would not find its row after a
 * change, and would run again.
 *
 * The last line is the version, which must rise if any request gets other digests. Version 1 has
 * no such line, and takes it for a parameter that was added.
 */
final class StoredRequests {

	/** The path of a line that shows which secret a row was stored with. */
	private static final String SECRET = "@secret";

	private static final String VERSION = "\n@version ";

	private static final String CURRENT = VERSION + 2;

	/**
	 * Follows the version if the result is what the advice around the method returned.
	 */
	private static final String ADVISED = " advised";

	private static final Logger logger = LoggerFactory.getLogger(StoredRequests.class);

	private final @Nullable String key;

	/** The keys of all accepted secrets, by their digest in the line {@link #SECRET}. */
	private final Map<String, String> accepted = new HashMap<>();

	/**
	 * Creates an instance.
	 * @param secret the secret with which requests are stored
	 * @param others further secrets with which other instances may have stored requests
	 */
	StoredRequests(@Nullable String secret, List<String> others) {
		this.key = (secret != null) ? accept(secret) : null;
		// A blank entry is a variable that is only set during a rotation.
		others.stream().filter(StringUtils::hasText).forEach(this::acceptOther);
	}

	private void acceptOther(String secret) {
		ConfiguredValues.useSecret(IdempotencyProperties.OTHER_SECRETS, () -> accept(secret));
		if (ConfiguredValues.isPlaceholder(secret)) {
			logger.warn("'{}' contains a placeholder without a value, so results that were stored with its value are "
					+ "not replayed. Define the variable that it names, unless this literal text was the secret",
					IdempotencyProperties.OTHER_SECRETS);
		}
	}

	private String accept(String secret) {
		// Derived, because logs show the HMACs of lock keys that clients choose.
		String key = hmac(secret, "idempotent requests");
		this.accepted.put(digest(key, SECRET, ""), key);
		return key;
	}

	/** Returns what is stored for a request. */
	String toStored(String request) {
		return ((this.key != null) ? protect(this.key, request) : request) + CURRENT;
	}

	/** Does the same for a row whose result is not the method's own. */
	String toStoredWithAdvisedResult(String request) {
		return toStored(request) + ADVISED;
	}

	static boolean hasAdvisedResult(String stored) {
		return isOfVersion1(stored) || stored.endsWith(ADVISED);
	}

	private static boolean isOfVersion1(String stored) {
		return !stored.contains(VERSION);
	}

	/**
	 * Returns what the stored request had instead of this one, empty if it is the same.
	 */
	Optional<String> difference(String stored, String request) {
		if (isOfVersion1(stored)) {
			return compare(stored, RequestDigests.inVersion1(request));
		}
		return (stored.endsWith(CURRENT) || stored.endsWith(CURRENT + ADVISED))
				? compare(stored.substring(0, stored.lastIndexOf(VERSION)), request) : Optional
					.of("a later version of this library, so the calls cannot be compared. Upgrade this instance");
	}

	private Optional<String> compare(String stored, String request) {
		if (stored.equals(request)) {
			return Optional.empty();
		}
		String secret = RequestDigests.byPath(stored).get(SECRET);
		String comparable = request;
		if (secret != null) {
			String key = this.accepted.get(secret);
			if (key == null) {
				return Optional.of("another 'distributed-lock.secret', so the calls cannot be compared. "
						+ "Add that secret to '" + IdempotencyProperties.OTHER_SECRETS + "' as a separate list entry");
			}
			comparable = protect(key, request);
		}
		return RequestDigests.isSame(stored, comparable) ? Optional.empty()
				: Optional.of(RequestDigests.difference(comparable, stored));
	}

	private static String protect(String key, String request) {
		Map<String, String> digests = RequestDigests.byPath(request);
		digests.put(SECRET, "");
		StringJoiner stored = new StringJoiner("\n");
		digests.forEach((path, digest) -> stored.add(path + " " + digest(key, path, digest)));
		return stored.toString();
	}

	private static String digest(String key, String path, String content) {
		return hmac(key, path + " " + content).substring(0, RequestDigests.DIGEST_LENGTH);
	}

	private static String hmac(String key, String text) {
		return Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.hmac(key, text));
	}

}
