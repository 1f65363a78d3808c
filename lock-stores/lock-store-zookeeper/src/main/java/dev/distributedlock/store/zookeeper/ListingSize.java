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
 * their parent, in the form {@code <names> <bytes> <bytesPerNewName>}.
 *
 * @param names the number of names in the last listing
 * @param bytes their total size
 * @param bytesPerNewName the size of recently created names, 0 if it is unknown
 */
record ListingSize(int names, long bytes, int bytesPerNewName) {

	static final ListingSize UNKNOWN = new ListingSize(0, 0, 0);

	private static final Pattern FORMAT = Pattern.compile("(\\d{1,8}) (\\d{1,10}) (\\d{1,4})");

	static ListingSize parse(String data) {
		Matcher parts = FORMAT.matcher(data);
		return parts.matches() ? new ListingSize(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)),
				Integer.parseInt(parts.group(3))) : UNKNOWN;
	}

	/** Returns the size of an escaped name, which is preceded by its length. */
	static int bytesOf(String name) {
		return Integer.BYTES + name.length();
	}

	ListingSize withListing(List<String> listed) {
		return new ListingSize(listed.size(), listed.stream().mapToLong(ListingSize::bytesOf).sum(),
				this.bytesPerNewName);
	}

	ListingSize withNewNames(int bytesPerName) {
		return new ListingSize(this.names, this.bytes, bytesPerName);
	}

	/**
	 * Estimates the bytes of another number of names.
	 * @param guess the size of a new name if none is stored
	 */
	long estimate(int count, int guess) {
		double average = (double) this.bytes / Math.max(1, this.names);
		double added = (this.bytesPerNewName > 0) ? this.bytesPerNewName : Math.max(guess, average);
		return this.bytes + Math.round((count - this.names) * ((count > this.names) ? added : average));
	}

	byte[] toData() {
		return (equals(UNKNOWN) ? "" : this.names + " " + this.bytes + " " + this.bytesPerNewName)
			.getBytes(StandardCharsets.UTF_8);
	}

}
