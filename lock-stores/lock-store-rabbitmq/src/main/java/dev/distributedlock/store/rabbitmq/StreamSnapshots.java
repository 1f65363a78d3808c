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
package dev.distributedlock.store.rabbitmq;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import com.rabbitmq.stream.Consumer;
import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.OffsetSpecification;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.rabbitmq.StreamPublisher.Outgoing;
import org.jspecify.annotations.Nullable;

/**
 * Stores the snapshots in their stream; the last complete one is valid.
 */
final class StreamSnapshots {

	/*-
	 * A snapshot is split into parts that fit into a frame, and snapshots of several
	 * instances may be interleaved. A reader must know where the stream ends. It
	 * therefore writes its own marker message and reads up to it, starting shortly before
	 * it, or from the beginning if no complete snapshot was found.
	 */

	private static final int PART_BYTES = 512 * 1024;

	private static final int HEAD_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

	private static final int RECENT = 100;

	private static final long READ_SECONDS = 10;

	private final Environment environment;

	private final StreamPublisher publisher;

	private final String stream;

	StreamSnapshots(Environment environment, StreamPublisher publisher, String stream) {
		this.environment = environment;
		this.publisher = publisher;
		this.stream = stream;
	}

	/**
	 * Reads the latest snapshot; blocks.
	 * @param foreign recognizes the marks of snapshots that belong to another log
	 */
	@Nullable Snapshot load(Predicate<Mark> foreign) throws InterruptedException {
		long end = findEnd();
		for (long start : new long[] { Math.max(0, end - RECENT), 0 }) {
			Parts parts = new Parts(foreign);
			read(OffsetSpecification.offset(start), (offset, body) -> {
				parts.add(body);
				return offset >= end;
			}, () -> {
			});
			if (parts.newest() != null || start == 0) {
				return parts.newest();
			}
		}
		return null;
	}

	private long findEnd() throws InterruptedException {
		byte[] end = UUID.randomUUID().toString().substring(0, HEAD_BYTES - 1).getBytes(StandardCharsets.UTF_8);
		return read(OffsetSpecification.next(), (offset, body) -> Arrays.equals(body, end),
				() -> this.publisher.send(new Outgoing(this.stream, end)));
	}

	/** Reads until a message is recognized as the last one, and returns its offset. */
	private long read(OffsetSpecification start, Reading reading, Runnable whenOpen) throws InterruptedException {
		CountDownLatch done = new CountDownLatch(1);
		long[] last = new long[1];
		AtomicLong read = new AtomicLong();
		try (Consumer consumer = this.environment.consumerBuilder()
			.stream(this.stream)
			.offset(start)
			.messageHandler((context, message) -> {
				read.incrementAndGet();
				if (done.getCount() > 0 && reading.isLast(context.offset(), StreamTail.body(message))) {
					last[0] = context.offset();
					done.countDown();
				}
			})
			.build()) {
			whenOpen.run();
			// The stream may be long, so the read times out only if it makes no progress.
			for (long before = -1; !done.await(READ_SECONDS, TimeUnit.SECONDS); before = read.get()) {
				// When reading from the end, only this instance's marker counts, and it
				// may not have been written.
				if (read.get() == before || start.equals(OffsetSpecification.next())) {
					throw LockStoreException.retryable("The end of the stream '" + this.stream + "' was not reached");
				}
			}
			return last[0];
		}
	}

	/**
	 * Writes a snapshot; never blocks.
	 * @return completes when all of its parts are confirmed
	 */
	CompletionStage<?> save(EntrySender<Outgoing> sender, Snapshot snapshot) {
		byte[] state = snapshot.state();
		int count = Math.max(1, (state.length + PART_BYTES - 1) / PART_BYTES);
		CompletableFuture<?>[] sent = new CompletableFuture<?>[count];
		for (int index = 0; index < count; index++) {
			int start = index * PART_BYTES;
			int length = Math.min(PART_BYTES, state.length - start);
			sent[index] = sender
				.send(new Outgoing(this.stream,
						ByteBuffer.allocate(HEAD_BYTES + length)
							.putLong(snapshot.mark().position())
							.putLong(snapshot.mark().millis())
							.putInt(index)
							.putInt(count)
							.put(state, start, length)
							.array()))
				.toCompletableFuture();
		}
		return CompletableFuture.allOf(sent);
	}

	@FunctionalInterface
	private interface Reading {

		boolean isLast(long offset, byte[] body);

	}

	/** The state after an entry. */
	@SuppressWarnings("ArrayRecordComponent")
	record Snapshot(Mark mark, byte[] state) {
	}

	/** Joins the parts; a part may arrive twice. */
	static final class Parts {

		private final Predicate<Mark> foreign;

		private final Map<Mark, Map<Integer, byte[]>> found = new HashMap<>();

		private @Nullable Snapshot newest;

		Parts(Predicate<Mark> foreign) {
			this.foreign = foreign;
		}

		@Nullable Snapshot newest() {
			return this.newest;
		}

		void add(byte[] body) {
			if (body.length < HEAD_BYTES) {
				return;
			}
			ByteBuffer bytes = ByteBuffer.wrap(body);
			Mark mark = new Mark(bytes.getLong(), bytes.getLong());
			int index = bytes.getInt();
			int count = bytes.getInt();
			Map<Integer, byte[]> parts = this.found.computeIfAbsent(mark, (key) -> new TreeMap<>());
			parts.put(index, Arrays.copyOfRange(body, HEAD_BYTES, body.length));
			if (parts.size() == count) {
				// The stream may contain more snapshots than fit into memory.
				this.found.remove(mark);
				if (!this.foreign.test(mark)) {
					ByteArrayOutputStream state = new ByteArrayOutputStream();
					parts.values().forEach(state::writeBytes);
					this.newest = new Snapshot(mark, state.toByteArray());
				}
			}
		}

	}

}
