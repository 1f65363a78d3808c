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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.Objects;

/**
 * How a Redis store keeps locks across a failover or a restart of the server. The package
 * documentation describes the recovery.
 *
 * @param enabled whether instances reclaim their locks; if not, a failover or a restart
 * can lose locks
 * @param gracePeriod the longest time for which a new master grants nothing because an
 * instance has not reclaimed its locks; from two seconds to ten minutes, and the same for
 * all instances
 * @param instance the name under which other instances report this one as missing
 */
public record RecoveryOptions(boolean enabled, Duration gracePeriod, String instance) {

	/** Recovery with a grace period of ten seconds. */
	public static final RecoveryOptions DEFAULTS = new RecoveryOptions(true, Duration.ofSeconds(10), "unnamed");

	/** No recovery, as for the servers of a quorum. */
	public static final RecoveryOptions DISABLED = new RecoveryOptions(false, DEFAULTS.gracePeriod, DEFAULTS.instance);

	public RecoveryOptions {
		Objects.requireNonNull(gracePeriod, "'gracePeriod' must not be null");
		Objects.requireNonNull(instance, "'instance' must not be null");
		// An idle instance needs a second to notice a recovery.
		if (gracePeriod.compareTo(Duration.ofSeconds(2)) < 0 || gracePeriod.compareTo(Duration.ofMinutes(10)) > 0) {
			throw new IllegalArgumentException(
					"'gracePeriod' must be between 2s and 10m but was " + gracePeriod.toMillis() + "ms");
		}
	}

}
