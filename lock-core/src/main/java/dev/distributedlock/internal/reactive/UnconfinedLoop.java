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
package dev.distributedlock.internal.reactive;

import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.Dispatchers;

/**
 * Detects the event loop in which a thread runs unconfined coroutines.
 */
// Dispatchers.Unconfined documents that it runs a task immediately, unless the thread is
// already running one. The task is then queued until that one has suspended.
final class UnconfinedLoop implements Continuation<Unit> {

	/**
	 * Whether the thread has a queued probe. A type of the JDK, because a pooled thread
	 * must not keep the class loader of the application.
	 */
	private static final ThreadLocal<boolean[]> QUEUED = ThreadLocal.withInitial(() -> new boolean[1]);

	private final boolean[] queued;

	private UnconfinedLoop(boolean[] queued) {
		this.queued = queued;
	}

	/** Returns whether the current thread is in that loop. */
	static boolean isRunning() {
		boolean[] queued = QUEUED.get();
		// A loop does not end before it has run all of its tasks.
		if (!queued[0]) {
			queued[0] = true;
			try {
				Dispatchers.getUnconfined().interceptContinuation(new UnconfinedLoop(queued)).resumeWith(Unit.INSTANCE);
			}
			catch (Error ex) {
				queued[0] = false;
				throw ex;
			}
		}
		return queued[0];
	}

	@Override
	public CoroutineContext getContext() {
		return EmptyCoroutineContext.INSTANCE;
	}

	@Override
	public void resumeWith(Object result) {
		this.queued[0] = false;
	}

}
