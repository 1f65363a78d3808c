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

/**
 * How the simulated servers are deployed.
 */
enum Topology {

	STANDALONE, SENTINEL, CLUSTER;

	int shards() {
		return (this == CLUSTER) ? 2 : 1;
	}

	int rosters() {
		return (this == CLUSTER) ? RedisKeys.BUCKETS : 1;
	}

	/** Returns the time between two heartbeats to one roster, in nanoseconds. */
	long period() {
		return TimeUnit.SECONDS.toNanos((this == CLUSTER) ? 8 : 1);
	}

}
