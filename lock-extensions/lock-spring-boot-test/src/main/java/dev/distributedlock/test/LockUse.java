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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.Optional;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Outcome;

/**
 * A use of a lock by the application.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token
 * @param thread the name of the thread that acquired the lock
 * @param waited how long it waited for the lock
 * @param outcome how the use ended, empty while the lock is held
 */
public record LockUse(String name, LockKey key, long token, String thread, Duration waited, Optional<Outcome> outcome) {

	/**
	 * Returns whether the lock is still held.
	 * @return whether the use has not ended
	 */
	public boolean isHeld() {
		return this.outcome.isEmpty();
	}

	@Override
	public String toString() {
		return "'" + this.key.value() + "' (token " + this.token + ", thread " + this.thread + ", "
				+ this.outcome.map(Outcome::name).orElse("HELD") + ")";
	}

}
