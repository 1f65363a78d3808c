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

import java.util.List;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import org.jspecify.annotations.Nullable;

/**
 * The servers to which Lettuce connects.
 *
 * @param uris the address with credentials and database, or those of the cluster nodes
 * @param cluster whether the servers are a cluster
 * @param options the options of the application's client, such as protocol version and
 * certificates
 * @param network how the application's own client reaches these addresses, {@code null}
 * if it has no resources of its own
 * @param description describes the servers for messages, without secrets
 */
record LettuceTarget(List<RedisURI> uris, boolean cluster, ClientOptions options, @Nullable ClientResources network,
		String description) {

	@Override
	public String toString() {
		return this.description;
	}

}
