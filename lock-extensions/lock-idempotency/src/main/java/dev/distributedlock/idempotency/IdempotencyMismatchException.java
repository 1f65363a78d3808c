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
package dev.distributedlock.idempotency;

import dev.distributedlock.DistributedLockException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a key has been used before and the stored result does not apply to this
 * call, because the arguments differ, the user or the tenant differs, or another version
 * of the application produced it. The method did not run.
 *
 * @see ResultNotReplayableException
 */
public final class IdempotencyMismatchException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	IdempotencyMismatchException(String name, @Nullable Throwable cause) {
		super("The key of this call to '" + name + "' was used before, with different arguments, by another user "
				+ "or tenant, or with another version of the application, so the method did not run. That call may have "
				+ "succeeded: look up its result before you retry with another key. If tenants can have equal keys, "
				+ "put the tenant into the key", cause, name);
	}

	@Override
	public boolean isTemporary() {
		return false;
	}

}
