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

/**
 * How a recovery after a failover or a restart has ended, as one instance sees it.
 */
public enum RecoveryOutcome {

	/**
	 * No instance is known to be missing: all have reclaimed their locks, or the server
	 * has lost a roster of more than 64 instances, and has waited for the whole grace
	 * period.
	 */
	COMPLETE,

	/** The grace period has passed, and another instance has not returned. */
	TIMEOUT,

	/**
	 * The server may have granted locks of this instance before it could reclaim them.
	 */
	MISSED

}
