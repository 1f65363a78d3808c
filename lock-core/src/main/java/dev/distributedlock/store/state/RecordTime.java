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
package dev.distributedlock.store.state;

import dev.distributedlock.internal.Internal;

/**
 * The time on which a decision is based.
 *
 * @param now the time for the expiry of leases, in microseconds since an origin that all
 * readers of the record share
 * @param leastToken the minimum value of the next fencing token, derived from the wall
 * clock so that tokens keep increasing after a record was removed
 */
@Internal
public record RecordTime(long now, long leastToken) {

	/**
	 * Creates a time from a wall clock, from which tokens are also derived.
	 * @param now microseconds since 1970
	 */
	public RecordTime(long now) {
		this(now, now);
	}

}
