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
 * Thrown when the same call has succeeded before, but its result cannot be returned
 * again: it contains an entity, cannot be restored from JSON, is too large, or was stored
 * by an incompatible version of the application. The method did not run again.
 */
public final class ResultNotReplayableException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	ResultNotReplayableException(String name, @Nullable Throwable cause) {
		super("The first call to '" + name + "' with this key succeeded, but its result cannot be replayed. The "
				+ "method did not run again: look up the result, and do not retry with another key", cause, name);
	}

	@Override
	public boolean isTemporary() {
		return false;
	}

}
