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
package dev.distributedlock.interceptor.call;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockRequest;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.interceptor.call.TransactionLine.Entry;
import dev.distributedlock.internal.hook.RequestThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TransactionLine}.
 */
class TransactionLineTests {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private final TransactionLine line = new TransactionLine(() -> RequestThreads.Lookup.NONE);

	@Test
	void callThatStillNeedsAnotherKeyPassesItsTurn() throws InterruptedException {
		Entry first = call("a");
		Entry second = call("b");
		this.line.enter(first);
		this.line.enter(second);
		FutureTask<Void> both = waiting(call("a", "b"));
		FutureTask<Void> one = waiting(call("a"));
		this.line.leave(first);
		assertThat(one).succeedsWithin(PATIENCE);
		assertThat(both).isNotDone();
		this.line.leave(second);
		assertThat(both).succeedsWithin(PATIENCE);
	}

	@Test
	void newCallDoesNotOvertakeOneThatWasWoken() throws InterruptedException {
		for (int round = 0; round < 20; round++) {
			Entry holder = call("a");
			this.line.enter(holder);
			AtomicBoolean served = new AtomicBoolean();
			FutureTask<Void> woken = waiting(call("a"), () -> served.set(true));
			Entry next = call("a");
			this.line.leave(holder);
			this.line.enter(next);
			assertThat(served).isTrue();
			this.line.leave(next);
			assertThat(woken).succeedsWithin(PATIENCE);
		}
	}

	@Test
	void waitingCallOccupiesARequestThreadOnlyUntilItsWaitEnds() throws InterruptedException {
		RequestThreads server = new RequestThreads(4);
		TransactionLine line = new TransactionLine(() -> (thread) -> server);
		Entry holder = call("a");
		line.enter(holder);
		Entry impatient = new Entry(holder.requests(), Duration.ofNanos(1), null, () -> 0);
		for (int i = 0; i < 10; i++) {
			line.enter(impatient);
		}
		for (int i = 0; i < 4; i++) {
			server.enter("stock", holder.keys().get(0), false);
		}
		assertThatExceptionOfType(TooManyWaitersException.class).isThrownBy(() -> line.enter(impatient));
	}

	private static Entry call(String... keys) {
		return new Entry(Arrays.stream(keys).map((key) -> LockRequest.of("stock", key)).toList(), Duration.ofHours(1),
				null, () -> 0);
	}

	private FutureTask<Void> waiting(Entry call) {
		return waiting(call, () -> {
		});
	}

	private FutureTask<Void> waiting(Entry call, Runnable work) {
		FutureTask<Void> task = new FutureTask<>(() -> {
			this.line.enter(call);
			work.run();
			this.line.leave(call);
			return null;
		});
		Thread thread = new Thread(task);
		thread.start();
		Awaitility.await().atMost(PATIENCE).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		return task;
	}

}
