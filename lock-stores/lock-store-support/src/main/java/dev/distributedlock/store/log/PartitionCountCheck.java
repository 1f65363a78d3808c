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

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.LogCommand.Hello;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that all instances use the same number of partitions. Otherwise, two instances
 * would look for the same lock in different partitions. Responses to commands are delayed
 * until this is confirmed. Renewals and releases do not need the confirmation, because
 * they only concern grants that this instance already has, and a partition without a
 * leader must not affect those in the others. Thread-safe.
 */
final class PartitionCountCheck {

	private final List<LogPartition> partitions;

	private final Object guard = new Object();

	private volatile boolean accepted;

	@GuardedBy("guard")
	private @Nullable CompletableFuture<Void> current;

	/**
	 * Distinguishes requests, so that responses from before the last {@link #forget()}
	 * are ignored.
	 */
	@GuardedBy("guard")
	private long round;

	PartitionCountCheck(List<LogPartition> partitions) {
		this.partitions = partitions;
	}

	boolean isAccepted() {
		return this.accepted;
	}

	/** Delays a response until all partitions have agreed. */
	<T> CompletionStage<T> before(CompletionStage<T> response) {
		return this.accepted ? response : ask().thenCombine(response, (agreed, result) -> result);
	}

	/**
	 * Requires a new confirmation with the next command, because the log may have lost
	 * the old one.
	 */
	void forget() {
		synchronized (this.guard) {
			this.accepted = false;
			this.current = null;
			this.round++;
		}
	}

	private CompletableFuture<Void> ask() {
		synchronized (this.guard) {
			if (this.current == null || this.current.isCompletedExceptionally()) {
				// A partition that has stopped must not stop the others.
				CompletableFuture<?>[] responses = this.partitions.stream()
					.filter((partition) -> !partition.isStopped())
					.map(this::ask)
					.toArray(CompletableFuture<?>[]::new);
				long mine = ++this.round;
				// Runs before any caller gets its response, because a grant or the
				// shutdown of this instance may follow immediately.
				this.current = CompletableFuture.allOf(responses).thenRun(() -> accept(mine));
			}
			return this.current;
		}
	}

	private void accept(long round) {
		synchronized (this.guard) {
			this.accepted = this.accepted || round == this.round;
		}
	}

	private CompletableFuture<Void> ask(LogPartition partition) {
		int expected = this.partitions.size();
		return partition.send(new Hello(expected)).thenAccept((responses) -> {
			if (!responses.get(0).done()) {
				LockStoreException rejection = LockStoreException
					.nonRetryable("This instance is configured for " + expected
							+ " partitions of the lock log, but the others use a different number. The number is fixed "
							+ "as long as the log exists. Configure the same number everywhere");
				this.partitions.forEach((each) -> each.stop(rejection));
				throw rejection;
			}
		}).toCompletableFuture();
	}

}
