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
package dev.distributedlock.comparison;

import java.util.UUID;
import java.util.stream.Collectors;

import dev.distributedlock.testsupport.RedisServer;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;

/** The kinds of applications, which differ in their auto-configurations. */
enum Setup {

	/** Has neither a database nor a Redis client of its own. */
	MINIMAL("jdbc|jpa|hibernate|idempotency|jackson|data.redis"),

	/** Has Spring Data Redis with Lettuce. */
	DATA_REDIS("jdbc|jpa|hibernate|idempotency|jackson"),

	/** Has a database with a pool of ten connections. */
	JDBC("jpa|hibernate|data.redis"),

	/** Has Tomcat, JPA with open session in view, and the data of the {@link Shop}. */
	WEB("data.redis");

	private final String excludedPackages;

	Setup(String excludedPackages) {
		this.excludedPackages = excludedPackages;
	}

	/** Prepares an application. Its key prefix separates it from earlier ones. */
	SpringApplicationBuilder application(Side side, Class<?>... beans) {
		RedisServer redis = RedisServer.shared();
		SpringApplicationBuilder application = new SpringApplicationBuilder(Root.class).sources(beans)
			.registerShutdownHook(false)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "spring.data.redis.host=" + redis.host(),
					"spring.data.redis.port=" + redis.port(), "spring.data.redis.repositories.enabled=false",
					"distributed-lock.key-prefix=" + UUID.randomUUID());
		// Takes precedence over the system property of .ci/older-boot.
		application.initializers(TestPropertyValues.of("spring.autoconfigure.exclude=" + exclusions(side))::applyTo);
		if (this == WEB) {
			application.sources(Shop.class, Requests.class)
				.web(WebApplicationType.SERVLET)
				.properties("server.address=127.0.0.1", "server.port=0");
		}
		if (side == Side.PLAIN_ASPECT) {
			application.initializers((GenericApplicationContext context) -> {
				// Registered first, so that they are destroyed last.
				context.registerBean(PlainLockAspect.class);
				context.registerBean(PlainIdempotencyAspect.class);
			});
		}
		return application;
	}

	private String exclusions(Side side) {
		return ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.matches(".*\\.(" + this.excludedPackages + ")\\..*")
					|| (side == Side.PLAIN_ASPECT && name.startsWith("dev.distributedlock.")))
			.collect(Collectors.joining(","));
	}

	@EnableAutoConfiguration
	static class Root {

	}

}
