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

/**
 * Detects the output of {@link Object#toString()}, such as
 * {@code com.example.Item@1b2c3d}, in a string. Such a string differs from object to
 * object.
 */
// Matches the pattern and does not look up the class, because names in a caller's string
// must not trigger class loading. Addresses such as pat.Lee@cafe.example continue after
// the digits, and pat.Lee@cafe has too few digits.
final class IdentityHash {

	private static final String PRIMITIVES = "ZBCSIJFD";

	private static final int MAX_DIGITS = 8;

	/**
	 * Hashes are random 31-bit numbers, and nearly all of them have more digits than
	 * this.
	 */
	private static final int DIGITS = 5;

	private IdentityHash() {
	}

	static boolean isIn(String text, Object value) {
		for (int at = text.indexOf('@'); at >= 0; at = text.indexOf('@', at + 1)) {
			int end = endOfHash(text, at + 1);
			if (end > 0 && (isHashOf(value, text, at + 1, end) || isTypeBefore(text, at, end - at > DIGITS))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Returns the index after the last digit of a hash, or a negative value if there is
	 * no hash.
	 */
	private static int endOfHash(String text, int start) {
		int end = start;
		while (end < text.length() && isDigit(text.charAt(end))) {
			end++;
		}
		boolean goesOn = end < text.length()
				&& (Character.isLetterOrDigit(text.charAt(end)) || "._-@".indexOf(text.charAt(end)) >= 0);
		return (end > start && end - start <= MAX_DIGITS && !goesOn) ? end : -1;
	}

	private static boolean isDigit(char c) {
		return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
	}

	private static boolean isHashOf(Object value, String text, int start, int end) {
		return !(value instanceof CharSequence)
				&& text.substring(start, end).equals(Integer.toHexString(System.identityHashCode(value)));
	}

	private static boolean isTypeBefore(String text, int end, boolean longHash) {
		boolean elements = end > 0 && text.charAt(end - 1) == ';';
		int last = (elements) ? end - 1 : end;
		int start = last;
		while (start > 0 && isOfTypeName(text.charAt(start - 1))) {
			start--;
		}
		String name = text.substring(start, last);
		boolean array = start > 0 && text.charAt(start - 1) == '[';
		if (array && ((elements) ? name.startsWith("L") : name.length() == 1 && PRIMITIVES.contains(name))) {
			return true;
		}
		boolean nested = name.contains("$");
		return !elements
				&& (name.contains("$$") || (nested && longHash) || ((longHash || nested) && isQualifiedClass(name)));
	}

	private static boolean isOfTypeName(char c) {
		return Character.isJavaIdentifierPart(c) || c == '.' || c == '/';
	}

	// Matches com.example.Item, but not first.last.
	private static boolean isQualifiedClass(String name) {
		int dot = name.lastIndexOf('.');
		return dot > 0 && name.indexOf('/') < 0 && dot + 1 < name.length()
				&& Character.isUpperCase(name.charAt(dot + 1)) && Character.isLowerCase(name.charAt(0));
	}

}
