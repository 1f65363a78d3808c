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
package dev.distributedlock.internal.call;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The commands that the current thread passes to a store together, for the locks of one
 * call. A store that batches commands can send them as soon as the group is complete. A
 * group is bound to the thread, so it reaches the store through any decorator.
 */
public final class CommandGroup {

	private static final ThreadLocal<@Nullable Set<Runnable>> ACTIONS = new ThreadLocal<>();

	private CommandGroup() {
	}

	/**
	 * Runs code whose commands form a group.
	 * @param <T> the type of the result
	 * @param commands passes the commands to the store, without awaiting the responses
	 * @return its result
	 */
	public static <T> T send(Supplier<T> commands) {
		Set<Runnable> outer = ACTIONS.get();
		Set<Runnable> actions = new LinkedHashSet<>();
		ACTIONS.set(actions);
		T result;
		try {
			result = commands.get();
		}
		finally {
			ACTIONS.set(outer);
		}
		actions.forEach(Runnable::run);
		return result;
	}

	/**
	 * Registers an action for the end of the current thread's group. This is only a hint:
	 * the action does not run if there is no group, or if the group fails.
	 * @param action runs once, however often it is registered; must not block or throw
	 */
	public static void whenComplete(Runnable action) {
		Set<Runnable> actions = ACTIONS.get();
		if (actions != null) {
			actions.add(action);
		}
	}

}
