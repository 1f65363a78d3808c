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

import java.util.function.BooleanSupplier;

import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;

/**
 * A place on the stack of a thread at which it begins to run code of another call. A
 * frame can hide the leases that the thread already had.
 */
sealed interface Frame {

	/** Returns the call whose code runs, or {@code null} if it is not known. */
	@Nullable Call call();

	/** Returns whether the code does not share a lease from further down the stack. */
	boolean hides(LockLease lease, LeaseOrigin origin);

	/**
	 * Returns a test of whether the thread is running unconfined coroutines, or
	 * {@code null} if the frame has no leases of a coroutine.
	 */
	default @Nullable BooleanSupplier unconfinedLoop() {
		return null;
	}

	/** Returns how many of its innermost leases those coroutines share. */
	default int leasesOfLoop() {
		return 0;
	}

	/**
	 * The start of a locked publisher, which its caller has begun.
	 *
	 * @param call the call
	 */
	record Publisher(Call call) implements Frame {

		@Override
		public boolean hides(LockLease lease, LeaseOrigin origin) {
			return false;
		}

		@Override
		public @Nullable BooleanSupplier unconfinedLoop() {
			return this.call.unconfinedLoop;
		}

		// The method may collect a Flow in the unconfined loop, which must see this
		// call's leases.
		@Override
		public int leasesOfLoop() {
			return this.call.own.size();
		}

	}

	/**
	 * The caller's code for a signal of a locked stream.
	 *
	 * @param stream the stream
	 * @param call the call that has subscribed to it
	 */
	record Signal(Emission stream, @Nullable Call call) implements Frame {

		@Override
		public boolean hides(LockLease lease, LeaseOrigin origin) {
			return origin != LeaseOrigin.TRANSACTION && this.stream.withheld(lease.key()) != null;
		}

	}

	/**
	 * A coroutine, which brings its leases in its context.
	 *
	 * @param enclosing these leases, and their call
	 * @param unconfined whether it runs on any thread that resumes it. Otherwise it is on
	 * a thread with leases because that thread has called {@code runBlocking}
	 * @param unconfinedLoop whether the thread is running unconfined coroutines
	 */
	record Coroutine(Enclosing enclosing, boolean unconfined, BooleanSupplier unconfinedLoop) implements Frame {

		@Override
		public @Nullable Call call() {
			return this.enclosing.call();
		}

		@Override
		public boolean hides(LockLease lease, LeaseOrigin origin) {
			return this.unconfined || origin == LeaseOrigin.COROUTINE;
		}

	}

}
