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

import java.security.DigestException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.distributedlock.internal.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * A digest for each path of fields, such as {@code payment.card.number}. An instance is
 * empty again after it has returned its digests. Not thread-safe.
 */
/*-
 * A recursive type can be as deep and have as many branches as a client likes. Beyond the
 * limits, a field shares the digest of its owner. It is then still compared, but a deployment
 * can no longer add one there.
 *
 * A token is hashed as its length and its UTF-16 code units, because an encoder would replace
 * unpaired surrogates.
 *
 * Each element of a set and each key of a map has digests of its own. They reuse one nested
 * instance with its MessageDigest objects, which are much larger than most values.
 */
final class PathDigests {

	private static final int MAX_LENGTH = 200;

	private static final int MAX_PATHS = 2000;

	private static final String SEPARATOR = ", ";

	/** Sorted. */
	private final List<String> paths = new ArrayList<>();

	/** Those of the paths, followed by unused ones. */
	private final List<MessageDigest> digests = new ArrayList<>();

	private final Memo<String, Memo<String, String>> fieldPaths = new Memo<>(
			(path) -> new Memo<>((field) -> path + "." + field));

	private final byte[] buffer = new byte[256];

	private final StringBuilder text = new StringBuilder();

	private @Nullable PathDigests nested;

	/** Returns the instance for a part that is hashed separately. */
	PathDigests nested() {
		if (this.nested == null) {
			this.nested = new PathDigests();
		}
		return this.nested;
	}

	/** Returns the digest of a single token. */
	String digestOf(String token) {
		nested().write("", "", token);
		return nested().finishAsText();
	}

	/** Returns the path for a field of the value at a path. */
	String below(String path, String field) {
		return (path.length() < MAX_LENGTH && this.paths.size() < MAX_PATHS) ? this.fieldPaths.get(path).get(field)
				: path;
	}

	/** Writes the token {@code prefix + content}, and returns its length. */
	int write(String path, String prefix, String content) {
		int length = prefix.length() + content.length();
		MessageDigest digest = beginToken(path, length);
		update(digest, prefix);
		update(digest, content);
		return length;
	}

	/** Writes the token {@code prefix + "[a, b]"}, and returns its length. */
	int write(String path, String prefix, List<String> parts) {
		int length = prefix.length() + "[]".length() + SEPARATOR.length() * Math.max(parts.size() - 1, 0);
		for (String part : parts) {
			length = Math.addExact(length, part.length());
		}
		MessageDigest digest = beginToken(path, length);
		update(digest, prefix);
		update(digest, "[");
		for (int i = 0; i < parts.size(); i++) {
			update(digest, (i > 0) ? SEPARATOR : "");
			update(digest, parts.get(i));
		}
		update(digest, "]");
		return length;
	}

	private MessageDigest beginToken(String path, int length) {
		int index = Collections.binarySearch(this.paths, path);
		if (index < 0) {
			index = -index - 1;
			boolean unused = this.digests.size() > this.paths.size();
			this.digests.add(index, unused ? this.digests.remove(this.digests.size() - 1) : Sha256.fresh());
			this.paths.add(index, path);
		}
		MessageDigest digest = this.digests.get(index);
		for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
			digest.update((byte) (length >> shift));
		}
		return digest;
	}

	private void update(MessageDigest digest, String characters) {
		int size = 0;
		for (int i = 0; i < characters.length(); i++) {
			if (size == this.buffer.length) {
				digest.update(this.buffer);
				size = 0;
			}
			char next = characters.charAt(i);
			this.buffer[size++] = (byte) (next >> Byte.SIZE);
			this.buffer[size++] = (byte) next;
		}
		digest.update(this.buffer, 0, size);
	}

	/** Completes the digests, and returns them by path. */
	SortedMap<String, String> finish() {
		SortedMap<String, String> found = new TreeMap<>();
		for (int i = 0; i < this.paths.size(); i++) {
			this.text.setLength(0);
			appendDigest(i);
			found.put(this.paths.get(i), this.text.toString());
		}
		this.paths.clear();
		return found;
	}

	/** Completes the digests, and returns them as <code>{a=1f.., a.b=2e..}</code>. */
	String finishAsText() {
		this.text.setLength(0);
		this.text.append('{');
		for (int i = 0; i < this.paths.size(); i++) {
			this.text.append((i > 0) ? SEPARATOR : "").append(this.paths.get(i)).append('=');
			appendDigest(i);
		}
		this.paths.clear();
		return this.text.append('}').toString();
	}

	private void appendDigest(int index) {
		try {
			int size = this.digests.get(index).digest(this.buffer, 0, this.buffer.length);
			HexFormat.of().formatHex(this.text, this.buffer, 0, size);
		}
		catch (DigestException ex) {
			throw new IllegalStateException("The buffer is too small for a digest", ex);
		}
	}

}
