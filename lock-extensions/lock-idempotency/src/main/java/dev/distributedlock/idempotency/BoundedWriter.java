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

import java.io.Writer;
import java.util.function.Consumer;

/**
 * Collects JSON up to a limit. The JSON of a small result can fill the heap, because it
 * repeats a shared object for each reference.
 */
final class BoundedWriter extends Writer {

	private final StringBuilder text = new StringBuilder();

	private final int limit;

	private BoundedWriter(int limit) {
		this.limit = limit;
	}

	/**
	 * Returns what a source writes.
	 * @throws TooLargeException as soon as it has more characters than the limit. The
	 * source may wrap it.
	 */
	static String collect(int limit, Consumer<Writer> source) {
		BoundedWriter writer = new BoundedWriter(limit);
		source.accept(writer);
		return writer.text.toString();
	}

	@Override
	public void write(char[] characters, int offset, int length) {
		if (length > this.limit - this.text.length()) {
			throw new TooLargeException();
		}
		this.text.append(characters, offset, length);
	}

	@Override
	public void flush() {
	}

	@Override
	public void close() {
	}

	static final class TooLargeException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
