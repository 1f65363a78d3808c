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

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.LockKey;

/**
 * One renewal of a batch.
 *
 * @param key the lock
 * @param owner the owner, which must hold it
 * @param token the first token of the grant, or {@link LockStore#ANY_GRANT}
 * @param lease the lease time
 */
public record RenewCommand(LockKey key, String owner, long token, Duration lease) {

	public RenewCommand {
		Objects.requireNonNull(key, "'key' must not be null");
		Objects.requireNonNull(owner, "'owner' must not be null");
		Objects.requireNonNull(lease, "'lease' must not be null");
	}

}
