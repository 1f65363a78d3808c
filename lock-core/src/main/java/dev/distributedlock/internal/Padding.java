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

import java.util.HexFormat;

/**
 * Rejects blanks, line breaks and other invisible characters around a name or a prefix.
 * An instance with them and one without would hold the same lock at the same time. They
 * are never trimmed, because that would move the locks of an application that has them.
 */
public final class Padding {

	/**
	 * The letters and symbols that look like a space: Hangul fillers, and the empty
	 * Braille pattern.
	 */
	private static final String BLANK_GLYPHS = "\u115F\u1160\u3164\uFFA0\u2800";

	private Padding() {
	}

	/**
	 * Rejects a padded argument.
	 * @param parameter the name of the parameter
	 * @param value its value
	 * @throws IllegalArgumentException if it begins or ends with an invisible character
	 */
	public static void reject(String parameter, String value) {
		if (isAround(value)) {
			throw new IllegalArgumentException("'" + parameter + "' " + problem(value) + ". " + remedy(value));
		}
	}

	/**
	 * Returns whether a value begins or ends with an invisible character.
	 * @param value the value
	 * @return whether it is padded
	 */
	public static boolean isAround(String value) {
		return !value.isEmpty() && (isInvisible(value.charAt(0)) || isInvisible(value.charAt(value.length() - 1)));
	}

	/**
	 * Describes the padding, as the continuation of a subject.
	 * @param value a padded value
	 * @return the description
	 */
	public static String problem(String value) {
		boolean begins = isInvisible(value.charAt(0));
		return (begins ? "begins" : "ends") + " with a blank or another invisible character (U+"
				+ HexFormat.of().withUpperCase().toHexDigits(value.charAt(begins ? 0 : value.length() - 1))
				+ "), so it selects other locks than the same text without it";
	}

	/**
	 * Says what to write instead.
	 * @param value a padded value
	 * @return sentences, without the last full stop
	 */
	public static String remedy(String value) {
		int start = 0;
		int end = value.length();
		while (start < end && isInvisible(value.charAt(start))) {
			start++;
		}
		while (start < end && isInvisible(value.charAt(end - 1))) {
			end--;
		}
		return ((start < end) ? "Write '" + value.substring(start, end) + "'" : "Use visible characters")
				+ ". If instances already run with the old value, stop them first: they would not exclude the new ones";
	}

	private static boolean isInvisible(char c) {
		// Each request is checked, and most names are ASCII.
		if (c < 0x7F) {
			return c <= ' ';
		}
		return Character.isSpaceChar(c) || Character.isISOControl(c) || Character.getType(c) == Character.FORMAT
				|| BLANK_GLYPHS.indexOf(c) >= 0;
	}

}
