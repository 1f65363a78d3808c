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

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.distributedlock.internal.Sha256;

/**
 * A digest for each path of fields, such as {@code payment.card.number}. Not thread-safe.
 */
/*-
 * A recursive type can be as deep and have as many branches as a client likes. Beyond the
 * limits, a field shares the digest of its owner. It is then still compared, but a deployment
 * can no longer add one there.
 */
final class PathDigests {

	private static final int MAX_LENGTH = 200;

	private static final int MAX_PATHS = 2000;

	private static final int CHUNK = 4096;

	private final Map<String, MessageDigest> digests = new HashMap<>();

	/** Returns the digest of a single token. */
	static String of(String token) {
		PathDigests single = new PathDigests();
		single.write("", token);
		return single.finish().toString();
	}

	/** Returns the path for a field of the value at a path. */
	String below(String path, String field) {
		return (path.length() < MAX_LENGTH && this.digests.size() < MAX_PATHS) ? path + "." + field : path;
	}

	/** As UTF-16 code units: an encoder would replace unpaired surrogates. */
	void write(String path, String token) {
		MessageDigest digest = this.digests.computeIfAbsent(path, (first) -> Sha256.fresh());
		ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * Math.min(token.length(), CHUNK));
		bytes.putInt(token.length());
		for (int i = 0; i < token.length(); i++) {
			if (!bytes.hasRemaining()) {
				digest.update(bytes.flip());
				bytes.clear();
			}
			bytes.putChar(token.charAt(i));
		}
		digest.update(bytes.flip());
	}

	/** Completes the digests, and returns them by path. */
	SortedMap<String, String> finish() {
		SortedMap<String, String> found = new TreeMap<>();
		this.digests.forEach((path, digest) -> found.put(path, HexFormat.of().formatHex(digest.digest())));
		return found;
	}

}
