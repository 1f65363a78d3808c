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

import java.util.function.LongUnaryOperator;

import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * The rules shared by all locks of a registry. Thread-safe.
 */
final class Policy {

	final String instance;

	final HandOver handOver;

	/** The command timeout, in nanoseconds. */
	final long timeout;

	/** Whether the store queues waiters and sends them their grants. */
	final boolean queues;

	/** How keys appear in the MDC, or {@code null} if locks are not added to it. */
	final @Nullable LockKeyDisplay mdc;

	/** Whether the candidates of an election poll, instead of joining the queue. */
	final boolean standbysPoll;

	final FastPolling fastPolling = new FastPolling();

	private final boolean signals;

	private final LongUnaryOperator random;

	Policy(String instance, HandOver handOver, long timeout, StoreTraits traits, LongUnaryOperator random,
			@Nullable LockKeyDisplay mdc) {
		this.instance = instance;
		this.handOver = handOver;
		this.timeout = timeout;
		this.queues = traits.has(StoreFeature.QUEUE);
		this.standbysPoll = traits.has(StoreFeature.EXPENSIVE_QUEUE);
		this.signals = this.queues || traits.has(StoreFeature.SIGNALS);
		this.random = random;
		this.mdc = mdc;
	}

	Backoff backoff() {
		return new Backoff(this.signals, this.random);
	}

	/** Returns the command for all attempts of a bid. */
	AcquireCommand command(String owner, Waiter waiter) {
		ResolvedRequest call = waiter.call;
		boolean waits = !call.triesOnce() && !waiter.tentative && !(this.standbysPoll && waiter.candidate);
		return new AcquireCommand(call.key(), owner, this.instance, call.firstLease(), waits,
				(call.triesOnce() || call.bypassesLocalQueue()) ? 1 : this.handOver.tokens(),
				call.request().maxHolders(), /* tokenFloor= */ 0, call.request().name(), call.outlastsLease());
	}

}
