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

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.Emission;
import dev.distributedlock.internal.reactive.ReactorLeases;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.Scannable;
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
final class CallerBoundary implements Emission {

	private static final LockContext.Scope NOTHING = () -> {
	};

	private volatile Map<LockKey, LockLease> withheld = Map.of();

	private volatile Supplier<LockContext.Scope> enterWork = () -> NOTHING;

	private volatile @Nullable Call caller;

	private volatile Scannable subscriber = Scannable.from(null);

	private final Disposable.Swap attempt = Disposables.swap();

	private volatile boolean ended;

	private volatile CompletableFuture<Void> cancellation = CompletableFuture.completedFuture(null);

	/**
	 * Called when the work begins.
	 * @param leases the leases that the work has and the caller does not
	 * @param enterWork lets the current thread run code of the work
	 */
	void withhold(List<LockLease> leases, Supplier<LockContext.Scope> enterWork) {
		Map<LockKey, LockLease> byKey = new HashMap<>();
		leases.forEach((lease) -> byKey.put(lease.key(), lease));
		this.withheld = byKey;
		this.enterWork = enterWork;
	}

	@Override
	public @Nullable LockLease withheld(LockKey key) {
		return this.withheld.get(key);
	}

	@Override
	public boolean isRunning() {
		return !this.ended;
	}

	/** Lets {@link #cancel()} reach the subscription to the current attempt. */
	void cancels(Subscription subscription) {
		this.attempt.replace(subscription::cancel);
	}

	/** Cancels the current attempt, or the next one. */
	// Operators such as flatMap and onErrorResume lose a cancellation that arrives while
	// they subscribe to their source. Endless work would then keep its locks.
	void cancel() {
		this.ended = true;
		this.attempt.dispose();
	}

	/** Records that the work was canceled, and when its call ends. */
	void canceledUntil(CompletableFuture<Void> end) {
		this.cancellation = end;
	}

	/**
	 * Returns a future that completes when a canceled call has ended, and never fails.
	 */
	CompletableFuture<@Nullable Object> endOfCancellation() {
		return this.cancellation.handle((done, failure) -> null);
	}

	/** Returns the publisher for the caller, who subscribes once. */
	Flux<Object> around(Flux<Object> work) {
		return new FluxOperator<Object, Object>(work) {

			@Override
			public void subscribe(CoreSubscriber<? super Object> subscriber) {
				CallerBoundary.this.caller = ReactorLeases.of(subscriber.currentContext()).call();
				CallerBoundary.this.subscriber = Scannable.from(subscriber);
				this.source.subscribe(new Relay(subscriber));
			}

		};
	}

	/** Returns the first operator of the caller. */
	Scannable subscriber() {
		return this.subscriber;
	}

	/**
	 * Opens the scope in which the current thread runs the caller's code for a signal.
	 */
	LockContext.Scope enterCaller() {
		return CallContext.emit(this, this.caller);
	}

	private final class Relay implements CoreSubscriber<Object>, Subscription, Scannable {

		private final CoreSubscriber<? super Object> subscriber;

		private Subscription work = Operators.emptySubscription();

		private volatile @Nullable Thread emitter;

		Relay(CoreSubscriber<? super Object> subscriber) {
			this.subscriber = subscriber;
		}

		@Override
		public Context currentContext() {
			return this.subscriber.currentContext();
		}

		@Override
		@SuppressWarnings("rawtypes")
		public @Nullable Object scanUnsafe(Attr key) {
			if (key == OwnStreams.BOUNDARY) {
				return CallerBoundary.this;
			}
			return (key == Attr.ACTUAL) ? this.subscriber : null;
		}

		// The work has not begun yet, so there is nothing to hide.
		@Override
		public void onSubscribe(Subscription subscription) {
			this.work = subscription;
			this.subscriber.onSubscribe(this);
		}

		@Override
		public void onNext(Object element) {
			Thread before = this.emitter;
			this.emitter = Thread.currentThread();
			try (LockContext.Scope scope = enterCaller()) {
				this.subscriber.onNext(element);
			}
			finally {
				this.emitter = before;
			}
		}

		@Override
		public void onError(Throwable failure) {
			end(() -> this.subscriber.onError(failure));
		}

		@Override
		public void onComplete() {
			end(this.subscriber::onComplete);
		}

		private void end(Runnable signal) {
			CallerBoundary.this.ended = true;
			try (LockContext.Scope scope = enterCaller()) {
				signal.run();
			}
		}

		@Override
		public void request(long count) {
			try (LockContext.Scope scope = returnToWork()) {
				this.work.request(count);
			}
		}

		@Override
		public void cancel() {
			try (LockContext.Scope scope = returnToWork()) {
				CallerBoundary.this.ended = true;
				this.work.cancel();
				CallerBoundary.this.cancel();
			}
		}

		/** A request or cancellation from within a signal runs callbacks of the work. */
		private LockContext.Scope returnToWork() {
			boolean hidden = this.emitter == Thread.currentThread() && isRunning();
			return hidden ? CallerBoundary.this.enterWork.get() : NOTHING;
		}

	}

}
