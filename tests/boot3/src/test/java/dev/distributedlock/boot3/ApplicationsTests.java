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
package dev.distributedlock.boot3;

import java.net.InetAddress;
import java.net.URI;
import java.util.Optional;
import java.util.UUID;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.web.RequestThreadsAutoConfiguration;
import dev.distributedlock.internal.hook.RequestThreads;
import dev.distributedlock.test.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.web.embedded.undertow.UndertowServletWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;

/**
 * Tests for an application that uses features that only Spring Boot 3 has.
 */
@SpringBootTest(classes = ApplicationsTests.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT)
@AutoConfigureTestLocks
@SuppressWarnings("removal")
class ApplicationsTests {

	private static final int WORKERS = 12;

	@org.springframework.boot.test.mock.mockito.MockBean
	private Payments payments;

	@Autowired
	private Orders orders;

	@LocalServerPort
	private int port;

	@Test
	void beanWithLockedMethodsCanBeReplacedByAMockBean() {
		given(this.payments.pay()).willReturn("mocked");
		assertThat(this.payments.pay()).isEqualTo("mocked");
	}

	/**
	 * Spring Framework 7 would use the value's string representation, and therefore a
	 * different lock.
	 */
	@Test
	void optionalToStringIsNotUsedAsAKey() {
		Optional<UUID> id = Optional.of(new UUID(0, 1));
		assertThat(this.orders.plain(id)).isEqualTo(id.get().toString());
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> this.orders.navigated(id))
			.withMessageContaining("get()")
			.withMessageNotContaining(id.get().toString());
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> this.orders.formatted(id));
	}

	@Test
	void waitersAreLimitedByUndertowWorkerPool() {
		String waiters = new RestTemplate().getForObject(URI.create("http://127.0.0.1:" + this.port), String.class);
		assertThat(waiters).isEqualTo(String.valueOf(Api.admitted(new RequestThreads(WORKERS))));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DispatcherServletAutoConfiguration.class, WebMvcAutoConfiguration.class,
			RequestThreadsAutoConfiguration.class, Boot3UndertowAutoConfiguration.class })
	@Import({ Payments.class, Orders.class, Api.class })
	static class Application {

		@Bean
		UndertowServletWebServerFactory server() {
			UndertowServletWebServerFactory server = new UndertowServletWebServerFactory(0);
			server.setAddress(InetAddress.getLoopbackAddress());
			server.setWorkerThreads(WORKERS);
			return server;
		}

	}

	static class Payments {

		@DistributedLock(name = "payments")
		public String pay() {
			return "paid";
		}

	}

	static class Orders {

		@DistributedLock(key = "#id")
		public String plain(Optional<UUID> id) {
			return LockContext.current().key().value();
		}

		@DistributedLock(key = "#id?.toString()")
		public void navigated(Optional<UUID> id) {
		}

		@DistributedLock(key = "T(String).format('order-%s', #id ?: 'none')")
		public void formatted(Optional<UUID> id) {
		}

	}

	@RestController
	static class Api {

		private final RequestThreads.Lookup threads;

		Api(RequestThreads.Lookup threads) {
			this.threads = threads;
		}

		@GetMapping("/")
		String waiters() {
			return String.valueOf(admitted(this.threads.of(Thread.currentThread())));
		}

		static int admitted(RequestThreads pool) {
			int waiters = 0;
			while (pool.enter("orders", null, true) != null) {
				waiters++;
			}
			return waiters;
		}

	}

}
