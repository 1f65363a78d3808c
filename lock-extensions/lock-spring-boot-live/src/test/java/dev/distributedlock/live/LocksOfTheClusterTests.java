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

import java.lang.management.ManagementFactory;
import java.util.Map;

import javax.management.ObjectName;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the endpoints in a web application that shares its store with another
 * instance.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("merge")
class LocksOfTheClusterTests {

	private static final LockRequest ORDER = LockRequest.of("orders", "alice");

	private static final String UNRESTRICTED = "management.endpoint.locks.access=UNRESTRICTED";

	private static final String ENABLED = "distributed-lock.revocation.enabled=true";

	private final WebApplicationContextRunner application = new WebApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.instance-name=shop-1",
				"management.endpoints.web.exposure.include=locks,lockevents",
				"management.endpoint.locks.roles=OPERATOR");

	@Test
	void locksAndEventsAreShownButNothingIsRevokedByDefault() {
		this.application.withPropertyValues(ENABLED).run((context) -> {
			MockMvcTester web = MockMvcTester.from(context);
			try (LockLease lease = context.getBean(OtherInstance.class).locks().acquire(ORDER)) {
				assertThat(web.get().uri("/actuator/locks")).hasStatusOk()
					.bodyText()
					.doesNotContain("instances", "stored", "truncated");
				assertThat(web.get().uri("/actuator/locks?cluster=true&name=orders&limit=10")).hasStatusOk()
					.bodyJson()
					.isLenientlyEqualTo("""
							{"truncated": false, "instances": ["shop-1", "shop-2"], "stored": [{"waiters": [],
							  "key": "orders:sha256/8314733e",
							  "holders": [{"instance": "shop-2", "token": %s, "mode": "exclusive"}]}]}
							""".formatted(lease.token()));
				assertThat(web.get().uri("/actuator/locks?cluster=true&state=held")).hasStatusOk()
					.bodyText()
					.contains("shop-2")
					.doesNotContain("others");
				assertThat(web.get().uri("/actuator/locks?cluster=true&state=waiting")).hasStatusOk()
					.bodyText()
					.contains("\"stored\":[]");
				assertThat(web.get().uri("/actuator/locks?state=free")).hasStatus(400);
				assertThat(web.get().uri("/actuator/locks?cluster=true&limit=1001")).hasStatus(400)
					.bodyText()
					.contains("'limit' must be between 1 and 1000");
				assertThat(web.get().uri("/actuator/locks?limit=many")).hasStatus(400);
				assertThat(web.get().uri("/actuator/locks?cluster=true&page=1")).hasStatusOk()
					.bodyText()
					.contains("sha256/8314733e");
				assertThat(web.get().uri("/actuator/locks?cluster=true&page=0")).hasStatus(400)
					.bodyText()
					.contains("'page' must be at least 1");
				assertThat(web.delete().uri("/actuator/locks/orders?key=alice&token=" + lease.token())).hasStatus(405);
			}
			LockRegistry locks = context.getBean(LockRegistry.class);
			long token;
			try (LockLease lease = locks.acquire(ORDER)) {
				token = lease.token();
			}
			assertThat(web.get().uri("/actuator/lockevents?after=1")).hasStatusOk().bodyJson().satisfies((json) -> {
				assertThat(json.getJson()).contains("\"at\":\"20", "\"held\":\"PT")
					.doesNotContain("waited", "detail", "alice");
				assertThat(json).isLenientlyEqualTo("""
						{"instance": "shop-1", "last": 2, "events": [
						  {"number": 2, "type": "released", "name": "orders", "key": "sha256/8314733e", "token": %s}]}
						""".formatted(token));
			});
		});
	}

	@Test
	void accessAloneRevokesNothing() {
		this.application.withPropertyValues(UNRESTRICTED, "management.endpoints.web.exposure.include=locks")
			.run((context) -> {
				assertThat(context).doesNotHaveBean(LockEventRing.class);
				assertThat(MockMvcTester.from(context)
					.delete()
					.uri("/actuator/locks/orders?key=alice&token=1")
					.with(LocksOfTheClusterTests::operator)).hasStatus(403)
					.bodyText()
					.contains("distributed-lock.revocation.enabled=true");
			});
	}

	@Test
	void authorizedUserRevokesAGrantOfAnotherInstance(CapturedOutput output) {
		this.application.withPropertyValues(UNRESTRICTED, ENABLED).run((context) -> {
			MockMvcTester web = MockMvcTester.from(context);
			LockLease lease = context.getBean(OtherInstance.class).locks().acquire(ORDER);
			String path = "/actuator/locks/orders?key=alice&token=";
			assertThat(web.delete().uri(path + lease.token())).hasStatus(403);
			assertThat(web.delete().uri(path + lease.token()).principal(() -> "bob")).hasStatus(403)
				.bodyText()
				.contains("management.endpoint.locks.roles");
			assertThat(web.delete().uri(path + "1").with(LocksOfTheClusterTests::operator)).hasStatus(409)
				.bodyText()
				.contains("No grant with this token");
			assertThat(lease.isValid()).isTrue();
			assertThat(web.delete().uri(path + lease.token()).with(LocksOfTheClusterTests::operator)).hasStatusOk()
				.bodyJson()
				.isStrictlyEqualTo(
						"""
								{"name": "orders", "key": "orders:sha256/8314733e", "token": %s, "revoked": true, "holder": "shop-2"}
								"""
							.formatted(lease.token()));
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
			assertThat(context.getBean(Application.class).audited.getAuditEvent()).satisfies((event) -> {
				assertThat(event.getPrincipal()).isEqualTo("bob");
				assertThat(event.getType()).isEqualTo("DISTRIBUTED_LOCK_REVOKED");
				assertThat(event.getData()).containsAllEntriesOf(Map.of("name", "orders", "token", lease.token()));
			});
		});
		assertThat(output).contains("Lock orders:sha256/8314733e was revoked", "requested by 'bob'")
			.doesNotContain("alice");
	}

	@Test
	void grantIsRevokedThroughJmx() {
		this.application
			.withPropertyValues(UNRESTRICTED, ENABLED, "spring.jmx.enabled=true",
					"management.endpoints.jmx.exposure.include=locks")
			.run((context) -> {
				LockLease lease = context.getBean(OtherInstance.class).locks().acquire(ORDER);
				Object outcome = ManagementFactory.getPlatformMBeanServer()
					.invoke(new ObjectName("org.springframework.boot:type=Endpoint,name=Locks"), "revoke",
							new Object[] { "orders", lease.token(), "alice", null }, new String[] { "java.lang.String",
									"java.lang.Long", "java.lang.String", "java.lang.String" });
				assertThat(outcome).asString().contains("revoked=true", "holder=shop-2");
				assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
			});
	}

	private static MockHttpServletRequest operator(MockHttpServletRequest request) {
		request.setUserPrincipal(() -> "bob");
		request.addUserRole("OPERATOR");
		return request;
	}

	@Configuration(proxyBeanMethods = false)
	// Its health check would query a server.
	@EnableAutoConfiguration(
			excludeName = "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration")
	static class Application {

		volatile AuditApplicationEvent audited;

		@Bean
		OtherInstance otherInstance(LockStore store) {
			return new OtherInstance(DefaultLockRegistry.builder(store).instance("shop-2").build());
		}

		@EventListener
		void audit(AuditApplicationEvent event) {
			this.audited = event;
		}

	}

	record OtherInstance(DefaultLockRegistry locks) implements AutoCloseable {

		@Override
		public void close() {
			this.locks.close();
		}

	}

}
