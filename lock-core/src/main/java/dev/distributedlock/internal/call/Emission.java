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

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;

/**
 * A locked stream, as seen by the code that processes its signals. That code may run on a
 * thread of the stream's work, but it does not share the stream's locks.
 *
 * @see CallContext#emit(Emission, Call)
 */
public interface Emission {

	/**
	 * Returns a lease that the stream has and its caller does not.
	 * @param key the key
	 * @return the lease, or {@code null} if there is none for this key
	 */
	@Nullable LockLease withheld(LockKey key);

	/**
	 * Returns whether the stream is still running. May be called by any thread.
	 * @return {@code false} if it has ended or is canceled
	 */
	boolean isRunning();

}
