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

import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.CommandDeadline;

/**
 * A call that waits to be sent.
 *
 * @param call the call
 * @param since the clock reading when it began to wait
 * @param deadline the deadline of its sender
 */
record WaitingCall(ScriptCall call, long since, CommandDeadline deadline) {

	/**
	 * Limits the queueing time of calls without a deadline, such as those of a quorum.
	 */
	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

	/** Returns whether the call is to be dropped instead of being sent. */
	boolean isOverdue(long now) {
		return this.deadline.hasPassed() || now - this.since >= MAX_NANOS;
	}

}
