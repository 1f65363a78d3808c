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
package dev.distributedlock.internal;

import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

/** Computes SHA-256 hashes and HMACs of strings. */
public final class Sha256 {

	// Cloned for each hash. If memory or stack space runs out during the first lookup of
	// the algorithm, all later lookups in the JVM fail.
	private static final MessageDigest FRESH = fresh();

	// Static, because fingerprints must be equal wherever they are shown, even by code
	// that no application configures.
	private static volatile @Nullable String secret;

	private Sha256() {
	}

	/**
	 * Creates a digest, for input that has several parts.
	 * @return a new instance
	 */
	public static MessageDigest fresh() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

	/**
	 * Hashes a string.
	 * @param text the string
	 * @return the SHA-256 hash of its UTF-8 bytes
	 */
	public static byte[] of(String text) {
		MessageDigest digest;
		try {
			digest = (MessageDigest) FRESH.clone();
		}
		catch (CloneNotSupportedException ex) {
			digest = fresh();
		}
		return digest.digest(text.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Hashes a key for display.
	 * @param text the key
	 * @return its HMAC if there is a secret, and otherwise its hash
	 */
	public static byte[] fingerprint(String text) {
		String current = secret;
		return (current != null) ? hmac(current, text) : of(text);
	}

	/**
	 * Computes the HMAC of a string, regardless of the secret for fingerprints.
	 * @param secret the secret
	 * @param text the string
	 * @return the HMAC-SHA-256 of its UTF-8 bytes
	 * @throws IllegalArgumentException if the security provider rejects the secret
	 */
	public static byte[] hmac(String secret, String text) {
		try {
			// A new instance each time, because those of some providers cannot be cloned.
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
			return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
		}
		catch (InvalidKeyException ex) {
			throw new IllegalArgumentException("The security provider rejects the secret as a key for HmacSHA256. "
					+ "It may require a longer one, such as 32 random characters", ex);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has HmacSHA256", ex);
		}
	}

	/**
	 * Sets a secret for fingerprints, so that only those who know it can check guesses.
	 * Fingerprints of all locks in this JVM are then the first bytes of an HMAC-SHA-256.
	 * @param value the secret, the same for all instances; {@code null} for none
	 */
	public static void useSecret(@Nullable String value) {
		if (value != null && value.isBlank()) {
			throw new IllegalArgumentException("The fingerprint secret must not be blank");
		}
		if (value != null) {
			// A rejected secret must fail now, not while an error is reported.
			hmac(value, "");
		}
		secret = value;
	}

	/**
	 * Returns whether fingerprints are computed with a secret (HMAC).
	 * @return {@code true} if a secret is set
	 */
	public static boolean hasSecret() {
		return secret != null;
	}

}
