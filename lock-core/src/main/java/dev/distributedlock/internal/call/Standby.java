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

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import dev.distributedlock.LockRequest;

/**
 * Identifies the request of a candidate in an election, which may wait for months and
 * needs no place in the store's queue.
 */
public final class Standby {

	/**
	 * The wait time of a candidate. It is unlimited in effect, but differs from that of
	 * other callers without a limit. As an option, it passes the decorators of a
	 * registry.
	 */
	public static final Duration WAIT_TIME = ChronoUnit.FOREVER.getDuration().minusNanos(1);

	private Standby() {
	}

	/**
	 * Checks a request.
	 * @param request the request, before properties have overridden its options
	 * @return whether it is that of a candidate
	 */
	public static boolean isStandby(LockRequest request) {
		return WAIT_TIME.equals(request.options().waitTime());
	}

}
