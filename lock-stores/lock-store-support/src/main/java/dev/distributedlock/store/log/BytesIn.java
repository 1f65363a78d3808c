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
package dev.distributedlock.store.log;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Reads values written by {@link BytesOut}. Throws a {@link BufferUnderflowException} if
 * the bytes end too early.
 */
final class BytesIn {

	private final ByteBuffer bytes;

	BytesIn(byte[] bytes, int start, int end) {
		this.bytes = ByteBuffer.wrap(bytes, start, end - start);
	}

	byte integer8() {
		return this.bytes.get();
	}

	boolean bool() {
		return integer8() != 0;
	}

	int integer32() {
		return this.bytes.getInt();
	}

	long integer64() {
		return this.bytes.getLong();
	}

	UUID uuid() {
		return new UUID(integer64(), integer64());
	}

	String text() {
		int length = integer32();
		if (length < 0 || length > this.bytes.remaining()) {
			throw new BufferUnderflowException();
		}
		byte[] text = new byte[length];
		this.bytes.get(text);
		return new String(text, StandardCharsets.UTF_8);
	}

	/** Reads the number of elements, and then each of them. */
	<T> List<T> list(Function<BytesIn, T> element) {
		int size = integer32();
		List<T> list = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			list.add(element.apply(this));
		}
		return list;
	}

	boolean isAtEnd() {
		return !this.bytes.hasRemaining();
	}

}
