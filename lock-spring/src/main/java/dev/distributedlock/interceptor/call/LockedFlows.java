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

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import dev.distributedlock.internal.reactive.CoroutineLeases;
import kotlin.Unit;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.JobKt;
import kotlinx.coroutines.channels.BufferOverflow;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowKt;
import kotlinx.coroutines.reactive.ReactiveFlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Converts the {@code Flow} of a locked function to a publisher and back, and knows which
 * coroutine collects it.
 */
final class LockedFlows {

	/** Replaces null, which a Flow may emit but a publisher may not. */
	private static final Object NULL = new Object();

	/** The flows that each coroutine collects, or has collected last. */
	private static final Map<Job, List<WeakReference<CallerBoundary>>> COLLECTED = Collections
		.synchronizedMap(new WeakHashMap<>());

	private LockedFlows() {
	}

	/** Records that a coroutine begins to collect a flow. */
	static void beginCollection(CoroutineContext collector, CallerBoundary flow) {
		Job job = collector.get(Job.Key);
		if (job != null) {
			// Weak, because the boundary refers to the job.
			COLLECTED.put(job,
					Stream.concat(collectedBy(collector).stream(), Stream.of(flow)).map(WeakReference::new).toList());
		}
	}

	/** Returns the running flows that a coroutine collects. */
	static List<CallerBoundary> collectedBy(CoroutineContext collector) {
		return COLLECTED.getOrDefault(collector.get(Job.Key), List.of())
			.stream()
			.flatMap((flow) -> Stream.ofNullable(flow.get()))
			.filter(CallerBoundary::isRunning)
			.toList();
	}

	/** Returns a publisher that collects a flow in a new coroutine. */
	static Flux<Object> toFlux(Flow<?> flow, CoroutineContext context) {
		Flow<Object> withoutNull = (collector, continuation) -> {
			// The call does not wait for a coroutine that was canceled before it was
			// registered, and an unconfined one has not checked since then.
			JobKt.ensureActive(continuation.getContext());
			return flow.collect((value, next) -> collector.emit((value != null) ? value : NULL, next), continuation);
		};
		return ReactorFlowKt.asFlux(withoutNull, context);
	}

	// No buffering: the collector finishes each element before the next one, or the end,
	// arrives. Otherwise it would process the last elements without the lock.
	static Flow<@Nullable Object> toFlow(Publisher<Object> elements) {
		Flow<Object> unbuffered = FlowKt.buffer(ReactiveFlowKt.asFlow(Flux.from(elements)), 0, BufferOverflow.SUSPEND);
		return (collector, continuation) -> unbuffered
			.collect((value, next) -> collector.emit((value != NULL) ? value : null, next), continuation);
	}

	/**
	 * Lets a collector that stops early, as {@code first()} does, continue after the
	 * release. Its next call would otherwise find the lock busy.
	 */
	static Flow<@Nullable Object> awaitingCancellation(Flow<@Nullable Object> flow, CallerBoundary boundary) {
		return FlowKt.onCompletion(flow, (collector, cause, continuation) -> {
			boolean stopsEarly = cause != null && JobKt.isActive(continuation.getContext());
			return stopsEarly
					? MonoKt.awaitSingleOrNull(Mono.fromFuture(boundary.endOfCancellation()).thenReturn(Unit.INSTANCE),
							continuation)
					: Unit.INSTANCE;
		});
	}

	/**
	 * Lets the flow of a locked function run as its call, even if advice between the lock
	 * and the function collects it as a publisher.
	 * @param returned what the function has returned
	 * @return the flow for that advice, or the same object if it is not a flow
	 */
	// Not flowOn, which neither attaches the leases again after the collector has
	// suspended, nor always removes them from the thread.
	static @Nullable Object rejoin(@Nullable Object returned) {
		if (!(returned instanceof Flow<?> flow)) {
			return returned;
		}
		Flow<@Nullable Object> joining = (collector, continuation) -> {
			CoroutineContext context = continuation.getContext().minusKey(Job.Key);
			CoroutineLeases missing = CoroutineLeases.missingFrom(context);
			if (missing == null) {
				return flow.collect(collector, continuation);
			}
			// The call does not wait for a coroutine that was canceled before it joined.
			missing.register(continuation.getContext());
			JobKt.ensureActive(continuation.getContext());
			return toFlow(toFlux(flow, context.plus(missing))).collect(collector, continuation);
		};
		return joining;
	}

}
