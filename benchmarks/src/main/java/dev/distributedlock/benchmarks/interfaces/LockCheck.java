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
package dev.distributedlock.benchmarks.interfaces;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Verifies that a call locks: its locks appear on the server while its work runs, and are
 * gone afterwards.
 */
final class LockCheck {

	private static final int POLLS = 50;

	private static final long POLL_MILLIS = 20;

	private final Work work;

	private final Function<Api, Set<String>> server;

	LockCheck(Work work, Function<Api, Set<String>> server) {
		this.work = work;
		this.server = server;
	}

	void verify(Workload workload, Call call, long number) throws Exception {
		Api api = workload.api();
		Set<String> before = this.server.apply(api);
		Set<String> appeared = ConcurrentHashMap.newKeySet();
		AtomicInteger runs = new AtomicInteger();
		this.work.observe(() -> {
			runs.incrementAndGet();
			appeared.addAll(this.server.apply(api));
		});
		call.run(number, 0);
		if (api == Api.IDEMPOTENT) {
			// The repeated call must return the stored result without running the work.
			call.run(number, 0);
		}
		this.work.observe(() -> {
		});
		if (runs.get() != 1) {
			throw new IllegalStateException(
					"The work of '" + workload.label() + "' ran " + runs + " times instead of once");
		}
		appeared.removeAll(before);
		awaitRelease(workload, appeared);
	}

	// Polls, because a release can be configured to be asynchronous.
	private void awaitRelease(Workload workload, Set<String> appeared) throws InterruptedException {
		Set<String> released = new HashSet<>();
		for (int i = 0; i < POLLS; i++) {
			released.addAll(appeared);
			released.removeAll(this.server.apply(workload.api()));
			if (released.size() >= workload.locks()) {
				return;
			}
			TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
		}
		throw new IllegalStateException("A call of '" + workload.label() + "' acquired and released " + released.size()
				+ " of " + workload.locks() + " locks on the server");
	}

}
