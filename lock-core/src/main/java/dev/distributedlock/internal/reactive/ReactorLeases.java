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

import java.util.List;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.Call;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The leases and the innermost locked call in a Reactor context.
 */
public final class ReactorLeases {

	private static final Object LEASES = ReactorLeases.class.getName() + ".LEASES";

	private static final Object WORK = ReactorLeases.class.getName() + ".WORK";

	private ReactorLeases() {
	}

	/**
	 * Returns the leases in a context.
	 * @param context the context
	 * @return the leases, innermost first
	 */
	public static List<LockLease> leases(ContextView context) {
		@Nullable List<LockLease> leases = context.getOrDefault(LEASES, null);
		return (leases != null) ? leases : List.of();
	}

	/**
	 * Returns the innermost locked call in a context.
	 * @param context the context
	 * @return the call, or {@code null} if there is none
	 */
	public static @Nullable Call work(ContextView context) {
		return context.getOrDefault(WORK, null);
	}

	/**
	 * Returns a context with other leases.
	 * @param context the context
	 * @param leases the leases, innermost first
	 * @param work the innermost call, or {@code null} to keep that of the context
	 * @return the new context
	 */
	public static Context put(Context context, List<LockLease> leases, @Nullable Call work) {
		Context withLeases = context.put(LEASES, List.copyOf(leases));
		return (work != null) ? withLeases.put(WORK, work) : withLeases;
	}

}
