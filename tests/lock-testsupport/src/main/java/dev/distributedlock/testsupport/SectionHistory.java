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
package dev.distributedlock.testsupport;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds sections that must not have happened, such as two exclusive ones at a time.
 * <p>
 * A section lasts from the moment at which its caller had the lease to the last moment at
 * which the lease was valid. Both are readings of the machine's monotonic clock, which
 * all processes share. An interval that is shorter than the true one can hide a
 * violation, but never causes a false one.
 */
public final class SectionHistory {

	private final List<Section> sections = new ArrayList<>();

	/**
	 * Adds a section.
	 * @param section the section
	 */
	public void add(Section section) {
		this.sections.add(section);
	}

	/**
	 * Returns the number of sections.
	 * @return the number
	 */
	public int size() {
		return this.sections.size();
	}

	/**
	 * Returns the violations.
	 * @return a description of each, empty if there are none
	 */
	public List<String> violations() {
		Map<String, List<Section>> byKey = new HashMap<>();
		this.sections
			.forEach((section) -> byKey.computeIfAbsent(section.key(), (key) -> new ArrayList<>()).add(section));
		List<String> violations = new ArrayList<>();
		byKey.values().forEach((ofKey) -> {
			ofKey.sort(Comparator.comparingLong(Section::start));
			overlaps(ofKey, violations);
			tokens(ofKey, violations);
		});
		return violations;
	}

	private static void overlaps(List<Section> ordered, List<String> violations) {
		List<Section> open = new ArrayList<>();
		for (Section section : ordered) {
			open.removeIf((earlier) -> earlier.end() <= section.start());
			open.add(section);
			int limit = open.stream().mapToInt(Section::holders).min().orElseThrow();
			if (open.size() > limit) {
				violations.add("at most " + limit + " together, but " + open);
			}
		}
	}

	/**
	 * Tokens rise from a section to those that begin after its end, unless both were
	 * shared.
	 */
	private static void tokens(List<Section> ordered, List<String> violations) {
		Map<Long, Section> seen = new HashMap<>();
		List<Section> open = new ArrayList<>();
		long ended = Long.MIN_VALUE;
		long endedAlone = Long.MIN_VALUE;
		for (Section section : ordered) {
			for (Section earlier : List.copyOf(open)) {
				if (earlier.end() <= section.start()) {
					open.remove(earlier);
					ended = Math.max(ended, earlier.token());
					endedAlone = (earlier.holders() == 1) ? Math.max(endedAlone, earlier.token()) : endedAlone;
				}
			}
			open.add(section);
			long largest = (section.holders() == 1) ? ended : endedAlone;
			if (section.token() <= largest) {
				violations.add("token not larger than " + largest + ": " + section);
			}
			Section same = seen.put(section.token(), section);
			if (same != null) {
				violations.add("one token twice: " + same + " and " + section);
			}
		}
	}

	/**
	 * One holder's use of a grant.
	 *
	 * @param key the lock
	 * @param holders the maximum number of such sections at a time
	 * @param token the fencing token
	 * @param start when the caller had the lease
	 * @param end when the lease was last seen valid
	 * @param by the holder
	 */
	public record Section(String key, int holders, long token, long start, long end, String by) {

		/**
		 * Returns this section as a line of text.
		 * @return the line, which starts with {@code S}
		 */
		public String line() {
			return "S " + this.key + ' ' + this.holders + ' ' + this.token + ' ' + this.start + ' ' + this.end + ' '
					+ this.by;
		}

		/**
		 * Parses a section.
		 * @param line the result of {@link #line()}
		 * @return the section
		 */
		public static Section of(String line) {
			String[] parts = line.split(" ");
			return new Section(parts[1], Integer.parseInt(parts[2]), Long.parseLong(parts[3]), Long.parseLong(parts[4]),
					Long.parseLong(parts[5]), parts[6]);
		}

	}

}
