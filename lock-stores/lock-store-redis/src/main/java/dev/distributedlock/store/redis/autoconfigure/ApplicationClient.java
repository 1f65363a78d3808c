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
package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.store.redis.ManagedStore.Marker;

/**
 * A bean through which the application reaches its own data in Redis.
 */
interface ApplicationClient {

	/**
	 * Deletes the key {@code ARGV[1]}. A write reaches the master even if the application
	 * reads from replicas, and a client that maps keys leaves arguments alone.
	 * {@code KEYS[1]} only routes the script in a cluster or through a proxy.
	 */
	String DELETE = "return redis.call('DEL', ARGV[1])";

	/** Returns the type and name of the bean, for messages. */
	String name();

	/** Returns its servers for messages, without secrets. */
	String address();

	/**
	 * Deletes a key with {@link #DELETE}. May block.
	 * @return whether the key was there
	 */
	boolean delete(Marker marker);

}
