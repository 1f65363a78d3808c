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
package dev.distributedlock.engine;

/**
 * Servers whose faults a {@link StoreHistory} can cause.
 */
public interface SimulatedServers extends StoreUnderTest {

	/**
	 * Returns the shortest lease that the store's documentation allows for an instance at
	 * a distance, in nanoseconds.
	 */
	default long shortestLease(long distance) {
		return 0;
	}

	/** Causes a short fault of their own kind, such as a change of the leader. */
	void disturb();

	/** Stops all of them, and restarts them with their data after the given time. */
	void stop(long nanos);

	/**
	 * Returns a hash of the commands that they have executed, and of their times.
	 */
	long digest();

}
