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

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes SHA-256 hashes and HMACs of strings. */
final class Sha256 {

	// Cloned for each hash. If memory or stack space runs out during the first lookup of
	// the algorithm, all later lookups in the JVM fail.
	private static final MessageDigest FRESH = fresh();

	private Sha256() {
	}

	private static MessageDigest fresh() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

	/** Returns the SHA-256 hash of the UTF-8 bytes. */
	static byte[] of(String text) {
		MessageDigest digest;
		try {
			digest = (MessageDigest) FRESH.clone();
		}
		catch (CloneNotSupportedException ex) {
			digest = fresh();
		}
		return digest.digest(text.getBytes(StandardCharsets.UTF_8));
	}

	/** Returns the HMAC-SHA-256 of the UTF-8 bytes. */
	static byte[] of(String text, Mac secret) {
		try {
			return ((Mac) secret.clone()).doFinal(text.getBytes(StandardCharsets.UTF_8));
		}
		catch (CloneNotSupportedException ex) {
			throw new IllegalStateException("The HMAC of the JDK can be cloned", ex);
		}
	}

	/** Returns an HMAC that is initialized with the given secret. */
	static Mac keyed(String secret) {
		try {
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
			return mac;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Every Java platform has HmacSHA256", ex);
		}
	}

}
