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
package dev.distributedlock.observation;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.hook.LockTracer;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Adds the wait for locks to the caller's trace, as a child of its current span. The span
 * contains the lock names, the store and the outcome, but never a key. A caller without a
 * trace gets no span.
 */
// This is a span and not an Observation, because Spring Boot would also turn an
// Observation into timers that duplicate distributed.lock.acquire.
public final class LockSpans implements LockTracer, SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(LockSpans.class);

	private final Supplier<Tracer> tracer;

	private final Supplier<String> store;

	/** Before that, the tracer may depend on the bean that is acquiring a lock. */
	private volatile boolean started;

	/**
	 * Creates the spans of an application.
	 * @param tracer provides the tracer
	 * @param store provides the store name
	 */
	public LockSpans(Supplier<Tracer> tracer, Supplier<String> store) {
		this.tracer = tracer;
		this.store = store;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.started = true;
	}

	@Override
	public @Nullable Consumer<@Nullable Throwable> start(List<LockRequest> requests) {
		return start(requests, this.store);
	}

	@Override
	public @Nullable Consumer<@Nullable Throwable> startInTransaction(List<LockRequest> requests) {
		return start(requests, () -> LockMetrics.IN_TRANSACTION);
	}

	private @Nullable Consumer<@Nullable Throwable> start(List<LockRequest> requests, Supplier<String> store) {
		if (!this.started) {
			return null;
		}
		try {
			Tracer tracer = this.tracer.get();
			Span parent = tracer.currentSpan();
			// Not isNoop(): with OpenTelemetry, that is also true for a parent that has
			// ended, as the request of an @Async method usually has.
			if (parent == null || Boolean.FALSE.equals(parent.context().sampled())) {
				return null;
			}
			String names = requests.stream().map(LockRequest::name).distinct().collect(Collectors.joining(","));
			Span span = tracer.spanBuilder()
				.setParent(parent.context())
				.name("lock " + names)
				.tag("lock.name", names)
				.tag("lock.store", store.get())
				.tag("lock.count", Integer.toString(requests.size()))
				.start();
			AtomicBoolean ended = new AtomicBoolean();
			return (failure) -> {
				if (ended.compareAndSet(false, true)) {
					end(span, failure);
				}
			};
		}
		catch (Throwable ex) {
			logger.warn("The lock span could not be started; the lock is not affected", ex);
			return null;
		}
	}

	private static void end(Span span, @Nullable Throwable failure) {
		try {
			AcquireOutcome outcome = AcquireOutcome.ofCall(failure);
			span.tag("lock.outcome", outcome.name().toLowerCase(Locale.ROOT));
			if (failure != null && outcome == AcquireOutcome.ERROR) {
				span.error(new NotAcquired(failure));
			}
			span.end();
		}
		catch (Throwable ex) {
			logger.warn("The lock span could not be ended; the lock is not affected", ex);
		}
	}

	/**
	 * Represents a failure in a span. It contains only the type, because the message, or
	 * a cause from the store client, may contain a key.
	 */
	private static final class NotAcquired extends Exception {

		private static final long serialVersionUID = 1L;

		NotAcquired(Throwable failure) {
			super(failure.getClass().getName(), null, /* enableSuppression= */ false,
					/* writableStackTrace= */ false);
		}

	}

}
