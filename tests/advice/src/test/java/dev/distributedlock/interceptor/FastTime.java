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
package dev.distributedlock.interceptor;

import java.util.concurrent.CompletableFuture;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;

/**
 * A clock on which a second lasts 50 milliseconds.
 */
final class FastTime implements Timeline {

	private static final int FACTOR = 20;

	private final TimerThread timer = new TimerThread("fast-time");

	@Override
	public long nanos() {
		return this.timer.nanos() * FACTOR;
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		return this.timer.after(delayNanos / FACTOR, task);
	}

	@Override
	public boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
		return this.timer.await(result, nanos / FACTOR);
	}

}
