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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.call.CommandGroup;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait until the phase of a membership admits them. Thread-safe.
 */
final class PostponedCalls {

	private final List<Call> calls = new ArrayList<>();

	private final Ticker clock;

	PostponedCalls(Ticker clock) {
		this.clock = clock;
	}

	synchronized void add(Call call) {
		this.calls.add(call);
	}

	/** Sends the calls again, or fails them. Those that must still wait come back. */
	void resume(@Nullable Throwable failure) {
		List<Call> resumed;
		synchronized (this) {
			resumed = List.copyOf(this.calls);
			this.calls.clear();
		}
		long now = this.clock.nanos();
		CommandGroup.send(() -> {
			resumed.forEach((call) -> call.resume(failure, now));
			return true;
		});
	}

	interface Call {

		/**
		 * Continues after a heartbeat, within a {@link CommandGroup}.
		 * @param failure why the heartbeat has failed, {@code null} if it has not
		 */
		void resume(@Nullable Throwable failure, long now);

	}

}
