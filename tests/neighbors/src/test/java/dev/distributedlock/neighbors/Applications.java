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
package dev.distributedlock.neighbors;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Starts applications with all auto-configurations and initializers. */
@EnableAutoConfiguration
final class Applications {

	private Applications() {
	}

	static SpringApplicationBuilder with(Class<?>... beans) {
		return new SpringApplicationBuilder(beans).sources(Applications.class)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "distributed-lock.store=in-memory",
					"spring.data.redis.repositories.enabled=false");
	}

}
