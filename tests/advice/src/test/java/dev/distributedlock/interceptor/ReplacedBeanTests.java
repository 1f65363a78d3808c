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
package dev.distributedlock.interceptor;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.convention.TestBean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application starts if a test replaces a locked bean. The replacement,
 * like a mock, has no proxy.
 */
@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "distributed-lock.store=in-memory")
class ReplacedBeanTests {

	@TestBean
	private Payments payments;

	static Payments payments() {
		return new Payments();
	}

	@Test
	void replacementOfALockedBeanIsAccepted(@Autowired Payments injected) {
		assertThat(injected).isSameAs(this.payments).isExactlyInstanceOf(Payments.class);
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Payments.class)
	@ImportAutoConfiguration({ InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
			DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class })
	static class Application {

	}

	static class Payments {

		@DistributedLock(name = "payments")
		public String pay() {
			return "paid";
		}

	}

}
