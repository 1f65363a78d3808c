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

import dev.distributedlock.LockContext;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.ContinuationInterceptor;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.CoroutineDispatcher;
import kotlinx.coroutines.Dispatchers;
import org.jspecify.annotations.Nullable;

/**
 * Runs a locked flow as {@code Dispatchers.Unconfined} does, with the leases of the
 * resuming thread hidden.
 */
// Unconfined coroutines, which WebFlux uses, run in an event loop inside the call that
// resumed the first of them. After flowOn or withContext, that call comes from a
// coroutine that has the leases attached. The loop also runs the caller's coroutines,
// after the signal that resumed them has returned. The leases are therefore hidden for
// the whole loop, and the flow's own coroutines attach them again.
final class UnconfinedFlowDispatcher extends CoroutineDispatcher {

	private final CallerBoundary boundary;

	/** The dispatcher of the locked flow that collects this one. */
	private final @Nullable UnconfinedFlowDispatcher outer;

	private UnconfinedFlowDispatcher(CallerBoundary boundary, @Nullable UnconfinedFlowDispatcher outer) {
		this.boundary = boundary;
		this.outer = outer;
	}

	/** Returns the context of a collector, with this dispatcher if it is unconfined. */
	static CoroutineContext applyTo(CoroutineContext collector, CallerBoundary boundary) {
		ContinuationInterceptor dispatcher = collector.get(ContinuationInterceptor.Key);
		if (dispatcher instanceof UnconfinedFlowDispatcher outer) {
			return collector.plus(new UnconfinedFlowDispatcher(boundary, outer));
		}
		return (dispatcher == null || dispatcher.equals(Dispatchers.getUnconfined()))
				? collector.plus(new UnconfinedFlowDispatcher(boundary, null)) : collector;
	}

	@Override
	public void dispatch(CoroutineContext context, Runnable block) {
		try (LockContext.Scope scope = this.boundary.hideLeases()) {
			if (this.outer != null) {
				this.outer.dispatch(context, block);
			}
			else {
				// The event loop keeps nested resumptions from overflowing the stack.
				Dispatchers.getUnconfined().interceptContinuation(new Task(block)).resumeWith(Unit.INSTANCE);
			}
		}
	}

	private record Task(Runnable block) implements Continuation<Unit> {

		@Override
		public CoroutineContext getContext() {
			return EmptyCoroutineContext.INSTANCE;
		}

		@Override
		public void resumeWith(Object result) {
			this.block.run();
		}

	}

}
