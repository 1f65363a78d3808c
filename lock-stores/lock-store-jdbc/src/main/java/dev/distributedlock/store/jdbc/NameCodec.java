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
package dev.distributedlock.store.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Sha256;

/**
 * Encodes stored strings in printable ASCII, so that no database character set, collation
 * or padding can treat different strings as equal, or reject a string.
 */
final class NameCodec {

	private static final HexFormat UPPER_HEX = HexFormat.of().withUpperCase();

	private static final String FURTHER_BYTE = "(?:%[89AB]\\p{XDigit})";

	/** The bytes of one character; the first one determines their number. */
	private static final Pattern BEYOND_ASCII = Pattern.compile("%[CD]\\p{XDigit}" + FURTHER_BYTE + "|%E\\p{XDigit}"
			+ FURTHER_BYTE + "{2}|%F\\p{XDigit}" + FURTHER_BYTE + "{3}");

	private NameCodec() {
	}

	/** Returns the identity of a lock: the SHA-256 of its key. */
	static String id(LockKey key) {
		return HexFormat.of().formatHex(Sha256.of(key.value()));
	}

	/**
	 * Returns the readable form of the key. Escapes that a key already contains stay
	 * unchanged.
	 */
	static String name(LockKey key) {
		return escape(key.value(), /* percent= */ false, Integer.MAX_VALUE);
	}

	/**
	 * Returns the key for a readable form. Escapes that belong to the key are those of
	 * control characters and ASCII, so they cannot be mistaken for the first byte of a
	 * non-ASCII character.
	 */
	static LockKey key(String name) {
		return LockKey.parse(BEYOND_ASCII.matcher(name).replaceAll((escapes) -> unescape(escapes.group())));
	}

	/** Returns the encoded name of an instance, which {@link #unescape} decodes. */
	static String escape(String text, int longest) {
		return escape(text, /* percent= */ true, longest);
	}

	private static String escape(String text, boolean percent, int longest) {
		StringBuilder escaped = new StringBuilder(text.length());
		for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
			int point = text.codePointAt(i);
			int before = escaped.length();
			if (point >= ' ' && point < 0x7F && !(percent && point == '%')) {
				escaped.append((char) point);
			}
			else {
				for (byte b : Character.toString(point).getBytes(StandardCharsets.UTF_8)) {
					escaped.append('%').append(UPPER_HEX.toHexDigits(b));
				}
			}
			if (escaped.length() > longest) {
				escaped.setLength(before);
				break;
			}
		}
		return escaped.toString();
	}

	static String unescape(String text) {
		if (text.indexOf('%') < 0) {
			return text;
		}
		byte[] bytes = new byte[text.length()];
		int length = 0;
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (c == '%' && i + 2 < text.length()) {
				bytes[length++] = (byte) HexFormat.fromHexDigits(text, i + 1, i + 3);
				i += 2;
			}
			else {
				bytes[length++] = (byte) c;
			}
		}
		return new String(bytes, 0, length, StandardCharsets.UTF_8);
	}

}
