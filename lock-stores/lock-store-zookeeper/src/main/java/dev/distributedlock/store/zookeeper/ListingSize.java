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
package dev.distributedlock.store.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The space that the names of lock nodes take in a listing. It is stored as the data of
 * their parent, in the form {@code <names> <bytes>}.
 *
 * @param names the number of names
 * @param bytes their total size
 */
record ListingSize(int names, long bytes) {

	static final ListingSize UNKNOWN = new ListingSize(0, 0);

	private static final Pattern FORMAT = Pattern.compile("([1-9]\\d{0,7}) (\\d{1,10})");

	static ListingSize of(List<String> names) {
		return new ListingSize(names.size(), names.stream().mapToLong(ListingSize::bytesOf).sum());
	}

	static ListingSize parse(String data) {
		Matcher parts = FORMAT.matcher(data);
		return parts.matches() ? new ListingSize(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)))
				: UNKNOWN;
	}

	/** Returns the size of an escaped name, which is preceded by its length. */
	static int bytesOf(String name) {
		return Integer.BYTES + name.length();
	}

	double bytesPerName() {
		return (double) this.bytes / Math.max(1, this.names);
	}

	/**
	 * Estimates the size for another number of names.
	 * @param bytesPerNewName the size of each additional name
	 */
	ListingSize scaledTo(int count, double bytesPerNewName) {
		double perName = (count > this.names) ? bytesPerNewName : bytesPerName();
		return new ListingSize(count, this.bytes + Math.round((count - this.names) * perName));
	}

	byte[] toData() {
		return (equals(UNKNOWN) ? "" : this.names + " " + this.bytes).getBytes(StandardCharsets.UTF_8);
	}

}
