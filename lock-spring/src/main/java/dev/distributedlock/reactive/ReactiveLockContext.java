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
package dev.distributedlock.reactive;

import java.util.List;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.internal.reactive.ReactorLeases;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The locks that a reactive chain runs under, innermost first. The counterpart of
 * {@link dev.distributedlock.LockContext}, which does the same for threads. The leases of
 * a locked method are visible to its own operators, not to those that its caller adds.
 *
 * <pre>{@code
 * Mono.deferContextual((context) -> write(FencingToken.of(ReactiveLockContext.leases(context).get(0))))
 * }</pre>
 */
public final class ReactiveLockContext {

	private ReactiveLockContext() {
	}

	/**
	 * Returns the leases of a reactive chain.
	 * @param context the subscriber context
	 * @return the leases, innermost first; empty if the chain does not run under a lock
	 */
	public static List<LockLease> leases(ContextView context) {
		return ReactorLeases.of(context).leases();
	}

	/**
	 * Returns a context that carries leases.
	 * @param context the context
	 * @param leases the leases, innermost first
	 * @return the context, in which these leases replace any earlier ones
	 */
	public static Context put(Context context, List<LockLease> leases) {
		return ReactorLeases.put(context, new Enclosing(List.copyOf(leases), ReactorLeases.of(context).call()));
	}

}
