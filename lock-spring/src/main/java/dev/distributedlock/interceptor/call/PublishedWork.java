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
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.CallParts;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import reactor.core.publisher.Flux;

import org.springframework.core.ReactiveAdapter;

/**
 * The work of a locked method for one subscription, as a publisher. A subscription calls
 * the method, in the scope of {@link #enter()}.
 */
interface PublishedWork extends Publisher<Object> {

	/**
	 * Lets the current thread run code of the work, under its leases.
	 * @return a scope that must be closed by the current thread
	 */
	LockContext.Scope enter();

	/** Called by the thread that cancels the work or reports its failure. */
	default void stop() {
	}

	/** Called after its subscription has been canceled. */
	default void canceled() {
	}

	/**
	 * The work of a method that returns a reactive type. The thread that starts it may
	 * still be in a blocking call when it is stopped.
	 */
	final class Adapted implements PublishedWork {

		private final ReactiveAdapter adapter;

		private final DetachedCall method;

		private final Call call;

		private volatile @Nullable Thread starter;

		private volatile CallParts.@Nullable Part start;

		private volatile boolean stopped;

		Adapted(ReactiveAdapter adapter, DetachedCall method, Call call) {
			this.adapter = adapter;
			this.method = method;
			this.call = call;
		}

		@Override
		public LockContext.Scope enter() {
			return CallContext.runPublisher(this.call);
		}

		@Override
		public void subscribe(Subscriber<? super Object> subscriber) {
			CallParts.Part part = this.call.parts().add(() -> this.stopped || this.call.isCanceled());
			try {
				this.start = part;
				this.starter = Thread.currentThread();
				proceed().subscribe(subscriber);
			}
			finally {
				part.end();
			}
		}

		@SuppressWarnings("unchecked")
		private Publisher<Object> proceed() {
			try {
				Object returned = this.method.proceed();
				return (returned != null) ? (Publisher<Object>) (Publisher<?>) this.adapter.toPublisher(returned)
						: Flux.empty();
			}
			// An exception thrown by the method is treated as a failure of its publisher.
			catch (Throwable ex) {
				return Flux.error(ex);
			}
		}

		@Override
		public void stop() {
			this.stopped = true;
			CallParts.Part part = this.start;
			// A thread that ends its own work does not wait for itself.
			if (part != null && this.starter == Thread.currentThread()) {
				part.end();
			}
		}

	}

}
