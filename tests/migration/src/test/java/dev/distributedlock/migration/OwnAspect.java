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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.annotation.DistributedLock;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * An application with its own aspect, which also begins the transaction.
 */
final class OwnAspect {

	private OwnAspect() {
	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface RedisLock {

		String value();

	}

	@Aspect
	static class LockAspect {

		@Autowired
		private RedissonClient redisson;

		@Autowired
		private NewTransaction newTransaction;

		@Around("@annotation(annotation)")
		public Object lock(ProceedingJoinPoint call, RedisLock annotation) throws Throwable {
			RLock lock = this.redisson.getLock(annotation.value() + ":" + call.getArgs()[0]);
			if (!lock.tryLock(30, TimeUnit.SECONDS)) {
				throw new IllegalStateException("Busy");
			}
			try {
				return this.newTransaction.proceed(call); // has REQUIRES_NEW
			}
			finally {
				lock.unlock();
			}
		}

	}

	@Order(0)
	static class OrderedLockAspect extends LockAspect {

	}

	/** Runs inside the new lock, and outside the transaction of the method. */
	@Order(Ordered.LOWEST_PRECEDENCE - 1)
	static class InnerLockAspect extends LockAspect {

	}

	static class NewTransaction {

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public Object proceed(ProceedingJoinPoint call) throws Throwable {
			return call.proceed();
		}

	}

	/** Takes the transaction out of the aspect. */
	static class NoTransaction extends NewTransaction {

		@Override
		@Transactional(propagation = Propagation.SUPPORTS)
		public Object proceed(ProceedingJoinPoint call) throws Throwable {
			return call.proceed();
		}

	}

	abstract static class Service {

		@Autowired
		Coupons coupons;

		public abstract void issue(long id);

	}

	static class Before extends Service {

		@Override
		@RedisLock("coupon")
		public void issue(long id) {
			this.coupons.issue(id);
		}

	}

	static class Both extends Service {

		@Override
		// tag::both[]
		@RedisLock("coupon")
		@DistributedLock(name = "coupon", key = "#id", waitTime = "30s")
		public void issue(long id) {
			this.coupons.issue(id);
		}
		// end::both[]

	}

	static class After extends Service {

		@Override
		// tag::after[]
		@DistributedLock(name = "coupon", key = "#id", waitTime = "30s")
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void issue(long id) {
			this.coupons.issue(id);
		}
		// end::after[]

	}

	/** Moves the transaction to the method in the release with both locks. */
	static class BothWithTransaction extends Service {

		@Override
		@RedisLock("coupon")
		@DistributedLock(name = "coupon", key = "#id", waitTime = "30s")
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void issue(long id) {
			this.coupons.issue(id);
		}

	}

	@Transactional(readOnly = true)
	static class ReadOnlyByDefault extends Service {

		@Override
		@RedisLock("coupon")
		@DistributedLock(name = "coupon", key = "#id", waitTime = "30s")
		public void issue(long id) {
			this.coupons.issue(id);
		}

	}

}
