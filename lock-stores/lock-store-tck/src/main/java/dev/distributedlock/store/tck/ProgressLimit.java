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
package dev.distributedlock.store.tck;

/**
 * A reason why a lock store does not serve every caller. A store may
 * {@linkplain ProgressContract#statedLimits() claim} one only if its documentation states
 * it.
 */
public enum ProgressLimit {

	/**
	 * The store has no queue, so a busy instance can keep the callers of others waiting.
	 * The tests of waiters are skipped.
	 */
	NO_TURNS,

	/**
	 * A write fails if another instance has written during its round trip, so a distant
	 * instance is served only while the others make less than one call per round trip.
	 * The rival of a distant waiter keeps to that rate.
	 */
	DISTANT_WRITES

}
