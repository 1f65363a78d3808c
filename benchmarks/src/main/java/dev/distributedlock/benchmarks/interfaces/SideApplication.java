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
package dev.distributedlock.benchmarks.interfaces;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.benchmarks.harness.AutoConfigurationFilter;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.fencing.FencingGuard;
import io.micrometer.core.instrument.MeterRegistry;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * The Spring Boot application of one side, with Actuator and default settings.
 */
final class SideApplication {

	private SideApplication() {
	}

	static ApplicationContext start(Side side, String store, Addresses addresses) {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Common.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "spring.data.redis.url=" + addresses.redis(),
					"spring.datasource.url=" + addresses.database(), "spring.datasource.username=" + addresses.user());
		if (side == Side.OURS) {
			// Lettuce is on the class path only for other benchmarks.
			builder.sources(Ours.class)
				.properties("distributed-lock.store=" + store, "distributed-lock.redis.client=redisson")
				.properties(Settings.ofOurs());
		}
		else {
			builder.sources(Peer.class).properties(AutoConfigurationFilter.excluding("dev.distributedlock"));
		}
		ApplicationContext context = builder.run();
		// Fails if the application would be measured without metrics.
		context.getBean(MeterRegistry.class);
		return context;
	}

	@EnableAutoConfiguration(excludeName = { "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration",
			"com.baomidou.lock.spring.boot.autoconfigure.RedissonLockAutoConfiguration" })
	static class Common {

		@Bean
		Work work(JdbcTemplate jdbc) {
			return new Work(jdbc);
		}

	}

	@EnableScheduling
	static class Ours {

		@Bean
		OurOrders orders(Work work, FencingGuard guard) {
			return new OurOrders(work, guard);
		}

		@Bean
		SuspendingOrders suspendingOrders(Work work) {
			return new SuspendingOrders(work::run);
		}

		@Bean
		OurCalls calls(OurOrders orders, SuspendingOrders suspending, LockOperations operations, LockRegistry registry,
				Work work) {
			return new OurCalls(orders, operations, new OurCoroutines(suspending, registry, work::run), work);
		}

	}

	static class Peer {

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static RedissonClient redisson(Environment environment) {
			Config config = new Config();
			config.useSingleServer().setAddress(environment.getRequiredProperty("spring.data.redis.url"));
			return Redisson.create(config);
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor lockAdvisor(RedissonClient client) {
			return RLockAspect.advisor(client);
		}

		@Bean
		PeerOrders orders(Work work, JdbcTemplate jdbc) {
			return new PeerOrders(work, jdbc);
		}

		@Bean
		PeerCalls calls(PeerOrders orders, RedissonClient client, JdbcTemplate jdbc, Work work) {
			return new PeerCalls(orders, client, jdbc, work);
		}

	}

}
