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
package dev.distributedlock.benchmarks.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The section that a lock guards, with a check of the exclusion: each thread stores its
 * number at the entry and must find it at the exit. A mapped file makes it one section
 * for several processes.
 * <p>
 * The time and the thread of the last exit are in plain memory. A thread that reads them
 * has entered after the other one left, and both accessed the occupant, which orders the
 * accesses.
 */
public final class Section {

	private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

	private static final int OCCUPANT = 0;

	private static final int LEFT_AT = 64;

	private static final int LEFT_BY = 72;

	private static final int SIZE = 128;

	private static final long NOBODY = 0;

	private final ByteBuffer memory;

	private Section(ByteBuffer memory) {
		this.memory = memory.order(ByteOrder.nativeOrder());
	}

	public static Section inMemory() {
		return new Section(ByteBuffer.allocateDirect(SIZE + Long.BYTES).alignedSlice(Long.BYTES));
	}

	public static Section inFile(Path file) {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE)) {
			return new Section(channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Enters the section.
	 * @param who the number of this thread, not 0
	 * @return whether no other thread was inside
	 */
	boolean enter(long who) {
		return (long) LONGS.getAndSet(this.memory, OCCUPANT, who) == NOBODY;
	}

	/**
	 * Leaves the section.
	 * @param who the number of this thread
	 * @param now the time
	 * @return whether no other thread had entered meanwhile
	 */
	boolean leave(long who, long now) {
		this.memory.putLong(LEFT_AT, now);
		this.memory.putLong(LEFT_BY, who);
		return (long) LONGS.compareAndExchange(this.memory, OCCUPANT, who, NOBODY) == who;
	}

	/**
	 * Returns the time of the last exit, in nanoseconds of the monotonic clock, which the
	 * processes share.
	 */
	long leftAt() {
		return this.memory.getLong(LEFT_AT);
	}

	/** Returns the number of the thread that left last, 0 if there is none. */
	long leftBy() {
		return this.memory.getLong(LEFT_BY);
	}

}
