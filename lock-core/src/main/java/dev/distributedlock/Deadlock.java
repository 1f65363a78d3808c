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

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A cycle of callers that wait for each other's locks.
 *
 * @param age how long before the creation of this object the deadlock was detected by
 * this instance
 * @param cycle the locks of the cycle; the holder of each waits for the next one, and the
 * holder of the last one waits for the first
 * @see DeadlockDetection
 */
public record Deadlock(Duration age, List<Member> cycle) {

	public Deadlock {
		Objects.requireNonNull(age, "'age' must not be null");
		cycle = List.copyOf(cycle);
	}

	/**
	 * A lock in a deadlock cycle, with its holder. The store may have truncated very long
	 * names.
	 *
	 * @param name the name of the lock
	 * @param fingerprint the {@linkplain LockKeyDisplay#FINGERPRINT fingerprint} of its
	 * key
	 * @param instance the name of the instance that holds it
	 */
	public record Member(String name, String fingerprint, String instance) {

	}

}
