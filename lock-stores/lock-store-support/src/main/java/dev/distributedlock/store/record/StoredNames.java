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
package dev.distributedlock.store.record;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

import dev.distributedlock.internal.Internal;

/**
 * Escapes keys and owners so that they contain no characters with a special meaning in a
 * store.
 *
 * @hidden
 */
@Internal
public final class StoredNames {

	private StoredNames() {
	}

	/**
	 * Escapes a string. ASCII letters and digits and {@code _ : -} are kept; every other
	 * byte of its UTF-8 form becomes {@code %} and two hexadecimal digits.
	 * @param text the string
	 * @return the name, which is unique for the string
	 */
	public static String escape(String text) {
		StringBuilder name = new StringBuilder(text.length() + 16);
		for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
			if (isPlain(octet)) {
				name.append((char) octet);
			}
			else {
				name.append('%').append(HexFormat.of().toHexDigits(octet));
			}
		}
		return name.toString();
	}

	/**
	 * Returns the original string of an escaped name.
	 * @param name the name
	 * @return the string; the name itself if it cannot be a result of {@link #escape}
	 */
	public static String unescape(String name) {
		try {
			return URLDecoder.decode(name, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			return name;
		}
	}

	private static boolean isPlain(byte octet) {
		return (octet >= 'a' && octet <= 'z') || (octet >= 'A' && octet <= 'Z') || (octet >= '0' && octet <= '9')
				|| octet == '_' || octet == '-' || octet == ':';
	}

}
