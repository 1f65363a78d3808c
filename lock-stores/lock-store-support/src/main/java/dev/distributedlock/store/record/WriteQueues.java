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
package dev.distributedlock.store.record;

import java.util.EnumMap;
import java.util.Map;

import dev.distributedlock.store.record.RecordStore.Swap;
import org.jspecify.annotations.Nullable;

/**
 * One {@link WriteQueue} for each type of write that a store can batch, so that new locks
 * delay neither renewals nor releases. Confined to the thread of its {@link RecordCalls}.
 */
final class WriteQueues {

	private final Map<Swap.Type, WriteQueue> queues = new EnumMap<>(Swap.Type.class);

	WriteQueues(RecordCalls calls) {
		for (Swap.Type type : Swap.Type.values()) {
			int batchSize = calls.store().batchSize(type);
			if (batchSize > 1) {
				this.queues.put(type, new WriteQueue(calls, batchSize));
			}
		}
	}

	/** Returns the queue for a write, {@code null} if the store cannot batch it. */
	@Nullable WriteQueue find(Swap swap) {
		String value = swap.next();
		return (value == null || value.length() <= RecordStore.MAX_BATCHED_VALUE) ? this.queues.get(swap.type()) : null;
	}

	void flush() {
		this.queues.values().forEach(WriteQueue::flush);
	}

}
