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
 * How deadlocks are handled, that is, callers that wait for each other's locks. An
 * undetected deadlock lasts until the wait time of one of the callers expires.
 */
public enum DeadlockDetection {

	/** No detection: the callers wait until one of their wait times expires. */
	OFF,

	/**
	 * Deadlocks within one instance are logged after two seconds, with all callers
	 * involved. The callers keep waiting. Nothing is sent to the store, so deadlocks
	 * between instances are not detected.
	 */
	REPORT,

	/**
	 * Deadlocks are logged with all callers involved, and one of them receives a
	 * {@link LockDeadlockException} so that the others can continue. This includes
	 * deadlocks between instances that all have this setting. To detect those, a caller
	 * that holds locks and has waited for a second sends additional commands to the
	 * store.
	 */
	FAIL

}
