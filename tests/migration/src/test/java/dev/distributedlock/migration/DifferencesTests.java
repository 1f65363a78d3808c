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
package dev.distributedlock.migration;

import java.util.List;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.web.LockProblemDetailsAutoConfiguration;
import dev.distributedlock.migration.Deployment.Call;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Keys, tenants, waiting and error responses, as the guide describes them.
 */
@TestInstance(Lifecycle.PER_CLASS)
class DifferencesTests {

	private Deployment deployment;

	private ConfigurableApplicationContext instance;

	private Orders orders;

	@BeforeAll
	void start() {
		this.deployment = new Deployment();
		this.instance = this.deployment.start(List.of("distributed-lock.defaults.wait-time=0"), Orders.class,
				Application.class);
		this.orders = this.instance.getBean(Orders.class);
	}

	@AfterAll
	void stop() {
		if (this.deployment != null) {
			this.deployment.close();
		}
	}

	@Test
	void listIsSeveralLocksAndTemplateIsOne() {
		assertThat(this.orders.withList("berlin", 1)).hasSize(2);
		assertThat(this.orders.withTemplate("berlin", 1)).hasSize(1);
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> this.orders.withTemplate(null, 1));
	}

	@Test
	void keyMayHaveADefaultAndAPropertyOfTheBean() {
		assertThat(this.orders.withDefault(null).value()).contains("eu/none");
	}

	@Test
	void tenantsHaveTheirOwnLocks() {
		Tenants tenants = this.instance.getBean(Tenants.class);
		tenants.current = "a";
		LockKey first = this.orders.pay(1);
		assertThat(this.orders.pay(1)).isEqualTo(first);
		tenants.current = "b";
		assertThat(this.orders.pay(1)).isNotEqualTo(first);
	}

	@Test
	void callsWithoutATenantShareALockThatNoTenantHas() {
		Tenants tenants = this.instance.getBean(Tenants.class);
		tenants.current = null;
		LockKey none = this.orders.pay(1);
		for (String blank : List.of("", " ")) {
			tenants.current = blank;
			assertThat(this.orders.pay(1)).isEqualTo(none);
		}
		for (String tenant : List.of("none", "null")) {
			tenants.current = tenant;
			assertThat(this.orders.pay(1)).isNotEqualTo(none);
		}
	}

	@Test
	void prefixInTheKeyAndNameAreDifferentLocks() {
		// An application with both forms does not start.
		Users users = this.deployment.start(List.of("distributed-lock.defaults.wait-time=0"), Users.class)
			.getBean(Users.class);
		LockRegistry other = this.deployment.start().getBean(LockRegistry.class);
		long id = 42;
		try (LockLease held = other.acquire(LockRequest.of("user", id))) {
			assertThat(held.key().value()).isEqualTo("user:42");
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> this.orders.withName(id));
			assertThat(users.withPrefix(id).value()).isEqualTo("user%3A42");
		}
		for (LockRequest request : List.of(LockRequest.of("user:" + id),
				new LockRequest("user", LockKey.of("user:" + id), LockOptions.NONE))) {
			try (LockLease held = other.acquire(request.waitTime(Deployment.PATIENCE))) {
				assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> users.withPrefix(id));
				assertThat(this.orders.withName(id)).isNotEqualTo(held.key());
			}
		}
	}

	@Test
	void callWithoutLimitWaitsForAnotherInstance() {
		Call call;
		try (LockLease held = this.deployment.start().getBean(LockRegistry.class).acquire(LockRequest.of("export"))) {
			call = Call.start(this.orders::export);
			Deployment.until("the call waits", this.deployment::hasWaiter);
			assertThat(call.result()).isNotDone();
		}
		assertThat(call.result()).succeedsWithin(Deployment.PATIENCE);
	}

	@Test
	void catchAllHandlerNeedsTheProperty() {
		assertThat(response(List.of(), CatchAll.class)).startsWith("409");
		assertThat(response(List.of("distributed-lock.web.problem-details.enabled=false"), CatchAll.class))
			.isEqualTo("200 code=500");
	}

	@Test
	void handlerThatNamesTheExceptionTakesPrecedence() {
		assertThat(response(List.of(), Errors.class)).isEqualTo("200 code=900");
	}

	private static String response(List<String> properties, Class<?> advice) {
		StringBuilder answer = new StringBuilder();
		new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(WebMvcAutoConfiguration.class,
					InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, LockProblemDetailsAutoConfiguration.class))
			.withUserConfiguration(Checkout.class, advice)
			.withPropertyValues("distributed-lock.store=in-memory")
			.withPropertyValues(properties.toArray(String[]::new))
			.run((context) -> {
				LockRegistry locks = context.getBean(LockRegistry.class);
				try (LockLease held = locks.acquireAsync(LockRequest.of("checkout")).toCompletableFuture().join()) {
					MockHttpServletResponse response = MockMvcBuilders.webAppContextSetup(context)
						.build()
						.perform(MockMvcRequestBuilders.get("/checkout"))
						.andReturn()
						.getResponse();
					answer.append(response.getStatus()).append(' ').append(response.getContentAsString());
				}
			});
		return answer.toString();
	}

	static class Application {

		@Bean
		Tenants tenants() {
			return new Tenants();
		}

	}

	static class Tenants {

		volatile @Nullable String current;

		public @Nullable String current() {
			return this.current;
		}

		// tag::prefix[]
		public String lockPrefix() {
			return StringUtils.hasText(current()) ? "tenant-" + current() : "none";
		}
		// end::prefix[]

	}

	static class Orders {

		@DistributedLock(name = "coupon", key = "{#shop, #id}")
		public List<LockLease> withList(String shop, long id) {
			return List.copyOf(LockContext.leases());
		}

		@DistributedLock(name = "coupon", key = "#{#shop}/#{#id}")
		public List<LockLease> withTemplate(String shop, long id) {
			return List.copyOf(LockContext.leases());
		}

		@DistributedLock(name = "coupon", key = "#{#root.target.region}/#{#shop ?: 'none'}")
		public LockKey withDefault(String shop) {
			return LockContext.current().key();
		}

		@DistributedLock(name = "user", key = "#id")
		public LockKey withName(long id) {
			return LockContext.current().key();
		}

		public String getRegion() {
			return "eu";
		}

		// tag::tenant[]
		@DistributedLock(name = "orders", key = "#{@tenants.lockPrefix()}/#{#id}")
		// end::tenant[]
		public LockKey pay(long id) {
			return LockContext.current().key();
		}

		// tag::unlimited[]
		@DistributedLock(name = "export", waitTime = "365d", maxWaiting = 0)
		// end::unlimited[]
		public void export() {
		}

	}

	@RestController
	static class Checkout {

		@GetMapping("/checkout")
		@DistributedLock(name = "checkout", waitTime = "0")
		public String checkout() {
			return "done";
		}

	}

	@RestControllerAdvice
	static class CatchAll {

		@ExceptionHandler(Exception.class)
		String all() {
			return Result.error(500);
		}

	}

	@RestControllerAdvice
	static class Errors extends CatchAll {

		@ExceptionHandler(DistributedLockException.class)
		Object lockFailed(DistributedLockException ex) {
			return Result.error((ex instanceof LockBusyException) ? 900 : 500);
		}

	}

	/** Represents the response format of an application. */
	interface Result {

		static String error(int code) {
			return "code=" + code;
		}

	}

	static class Users {

		@DistributedLock(key = "'user:' + #id")
		public LockKey withPrefix(long id) {
			return LockContext.current().key();
		}

	}

}
