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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ContinuationThreads}. A started thread runs only when the test runs
 * it, and counts as blocked until then.
 */
class ContinuationThreadsTests {

	private static final Duration STALL = Duration.ofMillis(50);

	private final ManualTime time = new ManualTime();

	private final Queue<Runnable> started = new ArrayDeque<>();

	private final List<Integer> done = new ArrayList<>();

	private final ContinuationThreads threads = new ContinuationThreads(this.started::add, 2, this.time);

	@Test
	void tasksBeyondTheLimitRunInOrderOnTheSameThreads() {
		submit(5);
		assertThat(this.started).hasSize(2);
		this.started.remove().run();
		assertThat(this.done).containsExactly(0, 2, 3, 4);
		this.time.advance(STALL.multipliedBy(10));
		assertThat(this.started).hasSize(1);
		assertThat(this.time.plannedTasks()).isZero();
		submit(2);
		assertThat(this.started).hasSize(2);
	}

	@Test
	void stalledQueueGetsOneThreadAtATimeStartingWithTheNewestTask() {
		submit(5);
		this.started.clear();
		this.time.advance(STALL.multipliedBy(3));
		assertThat(this.started).hasSize(3);
		this.started.remove().run();
		assertThat(this.done).containsExactly(4, 3, 2);
	}

	@Test
	void queueThatMakesProgressGetsNoExtraThread() {
		submit(1);
		this.threads.execute(() -> {
		});
		for (int i = 0; i < 10; i++) {
			this.threads.execute(() -> this.time.advance(STALL));
		}
		this.started.remove().run();
		assertThat(this.started).hasSize(1);
	}

	@Test
	void threadThatWaitsForALockIsReplacedImmediatelyAndEndsAfterwards() {
		this.threads.execute(() -> {
			Runnable resume = ContinuationThreads.stepAside();
			assertThat(this.started).as("the other thread and the replacement").hasSize(2);
			resume.run();
		});
		submit(3);
		this.started.remove().run();
		assertThat(this.done).isEmpty();
		this.started.remove();
		this.started.remove().run();
		assertThat(this.done).containsExactly(1, 2);
	}

	@Test
	void interruptDoesNotReachTheNextTask() {
		AtomicBoolean interrupted = new AtomicBoolean(true);
		this.threads.execute(Thread.currentThread()::interrupt);
		submit(1);
		this.threads.execute(() -> interrupted.set(Thread.interrupted()));
		this.started.remove().run();
		assertThat(interrupted).isFalse();
	}

	@Test
	void threadThatCannotBeStartedDoesNotCount() {
		AtomicBoolean full = new AtomicBoolean(true);
		ContinuationThreads one = new ContinuationThreads((task) -> {
			if (full.getAndSet(false)) {
				throw new OutOfMemoryError("planned by test");
			}
			task.run();
		}, 1, this.time);
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> one.execute(() -> this.done.add(0)));
		one.execute(() -> this.done.add(1));
		assertThat(this.done).containsExactly(1);
	}

	private void submit(int tasks) {
		for (int i = 0; i < tasks; i++) {
			int number = i;
			this.threads.execute(() -> this.done.add(number));
		}
	}

}
