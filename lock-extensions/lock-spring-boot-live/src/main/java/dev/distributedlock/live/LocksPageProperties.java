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
package dev.distributedlock.live;

import java.net.URI;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the live page.
 *
 * @param instances Origins of the instances whose holds and waiters the page shows in
 * full, such as 'https://shop-2:8080'. The browser reads their endpoints directly, so
 * they must allow CORS requests. Other instances are only sampled from the store.
 */
@ConfigurationProperties("management.endpoint.lockspage")
record LocksPageProperties(@DefaultValue List<URI> instances) {

	LocksPageProperties {
		// The values become part of the page and of its Content Security Policy.
		for (int i = 0; i < instances.size(); i++) {
			if (!instances.get(i).toString().matches("https?://[\\w.-]+(:\\d{1,5})?/?")) {
				throw new IllegalArgumentException("management.endpoint.lockspage.instances[" + i
						+ "] must be an origin such as 'https://shop-2:8080': http or https, a host name or IPv4 address, and an optional port, without a path or credentials");
			}
		}
		instances = List.copyOf(instances);
	}

}
