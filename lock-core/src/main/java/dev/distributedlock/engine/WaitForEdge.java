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
package dev.distributedlock.engine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.Deadlock;
import org.jspecify.annotations.Nullable;

/**
 * States that the holder of a lock waits for another lock. It contains no key.
 *
 * @param id identifies the wait among those of all instances
 * @param holdsAlone whether the caller holds its lock exclusively
 * @param wantsAlone whether it wants the other lock exclusively
 * @param wanted the digest of the other lock's key
 * @param held the lock that it holds
 */
record WaitForEdge(String id, boolean holdsAlone, boolean wantsAlone, String wanted, Deadlock.Member held) {

	/** The names come last, because a store may truncate the string. */
	private static final Pattern FORMAT = Pattern.compile("(\\S+) ([xs])([xs]) (\\S+) (\\S+) (\\d{1,9}) (.*)",
			Pattern.DOTALL);

	/** Parses a note, or returns {@code null} if the format is unknown. */
	static @Nullable WaitForEdge parse(String text) {
		Matcher parts = FORMAT.matcher(text);
		if (!parts.matches()) {
			return null;
		}
		String names = parts.group(7);
		int end = Math.min(Integer.parseInt(parts.group(6)), names.length());
		return new WaitForEdge(parts.group(1), parts.group(2).equals("x"), parts.group(3).equals("x"), parts.group(4),
				new Deadlock.Member(names.substring(0, end), parts.group(5), names.substring(end)));
	}

	String text() {
		return this.id + ' ' + mode(this.holdsAlone) + mode(this.wantsAlone) + ' ' + this.wanted + ' '
				+ this.held.fingerprint() + ' ' + this.held.name().length() + ' ' + this.held.name()
				+ this.held.instance();
	}

	private static char mode(boolean alone) {
		return alone ? 'x' : 's';
	}

}
