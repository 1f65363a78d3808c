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

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.Emission;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Separates the work of one subscription from the operators that its caller adds. Only
 * the work shares the locks.
 */
// The Reactor context is visible only to the work, but a thread that emits an element
// also runs the caller's operators. Its leases are hidden during each signal. Otherwise,
// the concurrent calls of a flatMap would all re-enter the lock.
final class CallerBoundary {

	private final AtomicLong requested = new AtomicLong();

	private final AtomicLong emitted = new AtomicLong();

	private volatile Map<LockKey, LockLease> withheld = Map.of();

	private volatile boolean ended;

	/**
	 * Specifies the leases that the work has and the caller does not, innermost first.
	 */
	void withhold(List<LockLease> leases) {
		Map<LockKey, LockLease> byKey = new LinkedHashMap<>();
		leases.forEach((lease) -> byKey.put(lease.key(), lease));
		this.withheld = byKey;
	}

	/** Returns the publisher for the caller, who subscribes once. */
	Flux<Object> around(Flux<Object> work) {
		return new FluxOperator<Object, Object>(work) {

			@Override
			public void subscribe(CoreSubscriber<? super Object> caller) {
				this.source.subscribe(new Relay(caller));
			}

		};
	}

	/**
	 * Opens the scope in which the current thread runs the caller's code for a signal.
	 */
	LockContext.Scope enterCaller() {
		Signal signal = new Signal();
		LockContext.Scope hidden = CallContext.emit(signal);
		return () -> {
			signal.returned = true;
			hidden.close();
		};
	}

	/** Opens a scope in which the caller's code may run outside of a signal. */
	LockContext.Scope hideLeases() {
		return CallContext.emit(new Emission() {

			@Override
			public @Nullable LockLease withheld(LockKey key) {
				return CallerBoundary.this.withheld.get(key);
			}

			@Override
			public boolean isStalled() {
				return false;
			}

		});
	}

	private final class Signal implements Emission {

		private final long requestedBefore = CallerBoundary.this.requested.get();

		private volatile boolean returned;

		@Override
		public @Nullable LockLease withheld(LockKey key) {
			return CallerBoundary.this.withheld.get(key);
		}

		@Override
		public boolean isStalled() {
			// A caller that has requested more since this signal is only slow.
			boolean noDemand = CallerBoundary.this.emitted.get() == this.requestedBefore
					&& CallerBoundary.this.requested.get() == this.requestedBefore;
			return !CallerBoundary.this.ended && (!this.returned || noDemand);
		}

	}

	private final class Relay implements CoreSubscriber<Object>, Subscription {

		private final CoreSubscriber<? super Object> caller;

		private Subscription work = Operators.emptySubscription();

		private volatile @Nullable Thread emitter;

		Relay(CoreSubscriber<? super Object> caller) {
			this.caller = caller;
		}

		@Override
		public Context currentContext() {
			return this.caller.currentContext();
		}

		// The work has not begun yet, so there is nothing to hide.
		@Override
		public void onSubscribe(Subscription subscription) {
			this.work = subscription;
			this.caller.onSubscribe(this);
		}

		@Override
		public void onNext(Object element) {
			CallerBoundary.this.emitted.incrementAndGet();
			Thread before = this.emitter;
			this.emitter = Thread.currentThread();
			try (LockContext.Scope scope = enterCaller()) {
				this.caller.onNext(element);
			}
			finally {
				this.emitter = before;
			}
		}

		@Override
		public void onError(Throwable failure) {
			end(() -> this.caller.onError(failure));
		}

		@Override
		public void onComplete() {
			end(this.caller::onComplete);
		}

		private void end(Runnable signal) {
			CallerBoundary.this.ended = true;
			try (LockContext.Scope scope = enterCaller()) {
				signal.run();
			}
		}

		@Override
		public void request(long count) {
			CallerBoundary.this.requested.accumulateAndGet(count, Operators::addCap);
			try (LockContext.Scope scope = returnToWork()) {
				this.work.request(count);
			}
		}

		@Override
		public void cancel() {
			try (LockContext.Scope scope = returnToWork()) {
				CallerBoundary.this.ended = true;
				this.work.cancel();
			}
		}

		/** A request or cancellation from within a signal runs callbacks of the work. */
		private LockContext.Scope returnToWork() {
			boolean hidden = this.emitter == Thread.currentThread() && !CallerBoundary.this.ended;
			return DetachedCall.attach(hidden ? List.copyOf(CallerBoundary.this.withheld.values()) : List.of());
		}

	}

}
