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
package dev.distributedlock;

/**
 * Thrown when waiting for a lock would never end. This happens in three cases. In the
 * first, the caller already holds a shared lock and now requests it exclusively or with
 * fewer holders, or it requests the lock of a stream whose element it is processing, so
 * it would wait for itself. In the second, several callers wait for each other's locks,
 * and this caller was chosen to fail so that the others can continue (see
 * {@link DeadlockDetection#FAIL}). In the third, the holder waits for a database
 * connection while its waiters hold all connections, and this caller was chosen to give
 * up its connection.
 */
public class LockDeadlockException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 */
	public LockDeadlockException(String message) {
		super(message, null);
	}

}
