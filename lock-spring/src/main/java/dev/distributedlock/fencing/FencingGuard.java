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
package dev.distributedlock.fencing;

import dev.distributedlock.LockRequest;
import dev.distributedlock.StaleTokenException;

/**
 * Protects a resource against stale holders. A guard remembers the largest token that it
 * has seen for each lock and rejects smaller ones. The same token is accepted any number
 * of times, so that a holder may write repeatedly.
 * <p>
 * <strong>Check first, then read, then write.</strong> Once a holder has been checked,
 * all earlier holders are rejected. Their late writes therefore cannot change what it
 * reads afterward. A check immediately before the write is weaker: it prevents a stale
 * holder from writing after its successor, but not between the successor's read and
 * write.
 * <p>
 * Whether another holder can be accepted between the check and the write depends on the
 * guard and is documented there.
 * <p>
 * Guards are meant for exclusive locks. Concurrent holders of a shared lock have
 * different tokens and would reject each other.
 */
@FunctionalInterface
public interface FencingGuard {

	/**
	 * Accepts and remembers a token, unless a larger token for the same key has been
	 * accepted.
	 * @param token the token of the holder that wants to write
	 * @throws StaleTokenException if a larger token has been accepted; nothing is
	 * remembered in this case
	 */
	void check(FencingToken token);

	/**
	 * Checks the token of a remote caller that holds a lock. The called service derives
	 * the lock from the resource that it writes. The caller must not choose the lock,
	 * because it could then present the token of another lock.
	 * @param lock the lock that protects the resource
	 * @param token the token of the caller
	 * @throws StaleTokenException as for {@link #check(FencingToken)}
	 * @throws IllegalArgumentException if no store issues such a token
	 */
	default void check(LockRequest lock, long token) {
		check(FencingToken.presented(lock, token));
	}

	/**
	 * Checks the token of the current thread's innermost lock.
	 * @throws StaleTokenException as for {@link #check(FencingToken)}
	 * @throws IllegalStateException if the thread has no fencing token
	 * @see FencingToken#current()
	 */
	default void check() {
		check(FencingToken.current());
	}

	/**
	 * Checks the tokens of all locks that the current thread holds, for a resource that
	 * is protected by more than one lock.
	 * @throws StaleTokenException if one of them is rejected
	 * @throws IllegalStateException if the thread has no fencing token
	 * @see FencingToken#all()
	 */
	default void checkAll() {
		FencingToken.current();
		FencingToken.all().forEach(this::check);
	}

}
