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

import java.util.function.LongConsumer;

import com.baomidou.lock.annotation.Lock4j;
import com.baomidou.lock.aop.LockAnnotationAdvisor;
import com.baomidou.lock.aop.LockInterceptor;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments of an application that uses lock4j.
 */
class Lock4jTests {

	@Test
	void onlyTheReleaseWithBothLocksLosesNoUpdate() {
		try (Deployment deployment = new Deployment()) {
			LongConsumer before = start(deployment, Before.class);
			LongConsumer both = start(deployment, Both.class, Lock4jOrder.class);
			LongConsumer after = start(deployment, After.class);
			assertThat(deployment.storedOf20(before, both)).isEqualTo(20);
			assertThat(deployment.storedOf20(both, after)).isEqualTo(20);
			assertThat(deployment.storedOf20(before, after)).isEqualTo(10);
		}
	}

	private static LongConsumer start(Deployment deployment, Class<?>... beans) {
		Service service = deployment.start(beans).getBean(Service.class);
		return (id) -> service.issue("berlin", id);
	}

	static class Lock4jOrder {

		// tag::order[]
		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static LockAnnotationAdvisor lock4jAdvisor(LockInterceptor interceptor) {
			return new LockAnnotationAdvisor(interceptor, Ordered.LOWEST_PRECEDENCE - 1);
		}
		// end::order[]

	}

	abstract static class Service {

		@Autowired
		Coupons coupons;

		public abstract void issue(String shop, long id);

	}

	static class Before extends Service {

		@Override
		// tag::before[]
		@Lock4j(name = "coupon", keys = { "#shop", "#id" }, acquireTimeout = 30_000)
		@Transactional
		public void issue(String shop, long id) {
			this.coupons.issue(id);
		}
		// end::before[]

	}

	static class Both extends Service {

		@Override
		// tag::both[]
		@Lock4j(name = "coupon", keys = { "#shop", "#id" }, acquireTimeout = 30_000)
		@DistributedLock(name = "coupon", key = "#{#shop}/#{#id}", waitTime = "30s")
		@Transactional
		public void issue(String shop, long id) {
			this.coupons.issue(id);
		}
		// end::both[]

	}

	static class After extends Service {

		@Override
		// tag::after[]
		@DistributedLock(name = "coupon", key = "#{#shop}/#{#id}", waitTime = "30s")
		@Transactional
		public void issue(String shop, long id) {
			this.coupons.issue(id);
		}
		// end::after[]

	}

}
