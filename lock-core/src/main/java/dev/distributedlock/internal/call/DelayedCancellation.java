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
package dev.distributedlock.internal.call;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;

/**
 * Cancels a locked coroutine some time after its caller has given up.
 */
// A canceled coroutine does not wait for a statement that it has sent, which would take
// effect after the release. It must still be canceled, because it may be an endless loop.
public final class DelayedCancellation {

	/**
	 * Just under the default wait time of five seconds, so that a caller that tries again
	 * immediately gets the lock of a coroutine that hangs.
	 */
	private static final Duration DELAY = Duration.ofMillis(4_750);

	private DelayedCancellation() {
	}

	/**
	 * Cancels a coroutine after the delay, or as soon as its call loses a lock. A
	 * shutdown counts as a loss.
	 * @param call the call
	 * @param end completes when the coroutine has ended
	 * @param cancel cancels the coroutine; may also be called after its end
	 */
	public static void schedule(Call call, CompletionStage<?> end, Runnable cancel) {
		CompletableFuture<Void> due = new CompletableFuture<>();
		var ignored = due.thenRun(cancel);
		Runnable stopTimer = LeaseThreads.of(call.own.get(0)).schedule(DELAY, () -> due.complete(null));
		for (LockLease lease : call.own) {
			try {
				lease.onLost((loss) -> due.complete(null));
			}
			catch (IllegalStateException ex) {
				// The lease is closed, because the coroutine has just ended.
			}
		}
		end.whenComplete((result, failure) -> {
			stopTimer.run();
			due.cancel(false);
		});
	}

}
