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

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WriteQueue.QueuedWrite;

/**
 * Writes that share a request, but not their outcomes: a busy or invalid key fails no
 * other write. Confined to the thread of its {@link RecordCalls}.
 */
final class WriteBatch {

	/*-
	 * Some servers roll back a whole transaction if one condition fails. The other writes
	 * do not return to the queue, where they could meet a busy key again and again. They are
	 * repeated together once, and after that individually.
	 */

	private final RecordCalls calls;

	private final List<QueuedWrite> writes;

	WriteBatch(RecordCalls calls, List<QueuedWrite> writes) {
		this.calls = calls;
		this.writes = writes;
	}

	/** Sends the writes, and returns a stage that completes with the first response. */
	CompletionStage<?> send() {
		return send(this.writes, /* repeated= */ false);
	}

	private CompletionStage<?> send(List<QueuedWrite> batch, boolean repeated) {
		// Even a single renewal needs the capacity that a store reserves for them.
		if (batch.size() == 1 && batch.get(0).swap().type() != Swap.Type.REPLACE) {
			return sendAlone(batch.get(0));
		}
		List<Swap> swaps = batch.stream().map(QueuedWrite::swap).toList();
		return this.calls.send((store) -> store.swapAll(swaps)).whenComplete((outcomes, failure) -> {
			if (failure == null) {
				onResponse(batch, outcomes, repeated);
			}
			else if (RecordCalls.isRefusal(failure)) {
				batch.forEach(this::sendAlone);
			}
			else {
				batch.forEach((write) -> write.response().completeExceptionally(failure));
			}
		});
	}

	private void onResponse(List<QueuedWrite> batch, Map<LockKey, Outcome> outcomes, boolean repeated) {
		List<QueuedWrite> remaining = new ArrayList<>();
		for (QueuedWrite write : batch) {
			Outcome outcome = outcomes.get(write.swap().key());
			if (outcome != null) {
				write.response().complete(outcome);
			}
			else {
				remaining.add(write);
			}
		}
		if (repeated) {
			remaining.forEach(this::sendAlone);
		}
		else if (!remaining.isEmpty()) {
			send(remaining, /* repeated= */ true);
		}
	}

	private CompletionStage<?> sendAlone(QueuedWrite write) {
		return this.calls.send((store) -> store.swap(write.swap()))
			.handle((outcome, failure) -> (failure != null) ? write.response().completeExceptionally(failure)
					: write.response().complete(outcome));
	}

}
