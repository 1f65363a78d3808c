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

import java.util.Objects;

import dev.distributedlock.internal.call.Enclosing;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Keeps the innermost locked call and its leases in a Reactor context.
 */
public final class ReactorLeases {

	private ReactorLeases() {
	}

	/**
	 * Returns what the code under a context inherits.
	 * @param context the context
	 * @return the call and the leases
	 */
	public static Enclosing of(ContextView context) {
		return Objects.requireNonNull(context.getOrDefault(Enclosing.class, Enclosing.NONE));
	}

	/**
	 * Returns a context with another call and other leases.
	 * @param context the context
	 * @param enclosing the call and the leases
	 * @return the new context
	 */
	public static Context put(Context context, Enclosing enclosing) {
		return context.put(Enclosing.class, enclosing);
	}

}
