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
package dev.distributedlock.store;

import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The deadline of a command to a store. A store that queues commands reads
 * {@link #current()} when it receives a command, and drops the command if the deadline
 * {@linkplain #hasPassed() has passed} when it leaves the queue. Otherwise, a slow server
 * spends its capacity on commands whose results nobody uses. {@link BlockingCalls} does
 * this automatically. Thread-safe.
 */
public abstract class CommandDeadline {

	/** The deadline of a command that is always executed. */
	public static final CommandDeadline NONE = new CommandDeadline() {

		@Override
		public boolean hasPassed() {
			return false;
		}

	};

	/**
	 * An array needs one lookup per command, and pins no class loader when empty.
	 */
	private static final ThreadLocal<@Nullable Object[]> CURRENT = ThreadLocal.withInitial(() -> new Object[1]);

	/** Creates a deadline. */
	protected CommandDeadline() {
	}

	/**
	 * Returns the deadline of the command that the current thread is passing to a store.
	 * @return the deadline, or {@link #NONE}
	 */
	public static CommandDeadline current() {
		return (CURRENT.get()[0] instanceof CommandDeadline deadline) ? deadline : NONE;
	}

	/**
	 * Returns the failure of a command that was dropped because of its deadline.
	 * @return a retryable exception
	 */
	public static LockStoreException exceeded() {
		return LockStoreException
			.retryable("The command was dropped because it waited too long behind earlier commands");
	}

	/**
	 * Returns whether the sender has stopped waiting for the result. Does not block.
	 * @return whether the command can be dropped
	 */
	public abstract boolean hasPassed();

	/**
	 * Reports that the store holds the command back, for example during a recovery. Until
	 * it responds, callers whose wait time ends get this failure instead of a busy lock.
	 * Must be called before the command completes. Does not block.
	 * @param reason why the command has to wait
	 */
	public void postponed(LockStoreException reason) {
	}

	/**
	 * Calls a store while this is the {@linkplain #current() current} deadline.
	 * @param <T> the type of the result
	 * @param call the call
	 * @return its result
	 * @hidden
	 */
	@Internal
	public final <T> T applyTo(Supplier<T> call) {
		@Nullable Object[] current = CURRENT.get();
		Object outer = current[0];
		current[0] = this;
		try {
			return call.get();
		}
		finally {
			current[0] = outer;
		}
	}

}
