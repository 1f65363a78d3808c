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
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.migration.OwnAnnotation.AspectSupport;
import dev.distributedlock.migration.OwnAspect.NewTransaction;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.redisson.api.RLock;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.annotation.AliasFor;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments of an application that writes one lock in three ways: with a
 * prefix, as one key, and as an array.
 */
class OwnKeysTests {

	@AutoClose
	private final Deployment deployment = new Deployment();

	@Test
	void eachMethodExcludesEachOtherOneInTheSameAndTheNextRelease() {
		Shop before = start(OldShop.class, Aspects.class, NewTransaction.class);
		Shop both = start(ShopWithBoth.class, Aspects.class, NewTransaction.class);
		Shop after = start(NewShop.class);
		for (List<Shop> pair : List.of(List.of(before, both), List.of(both, after),
				List.of(after, start(NewShop.class)))) {
			for (LongConsumer one : methods(pair.get(0))) {
				for (LongConsumer other : methods(pair.get(1))) {
					assertThat(this.deployment.storedOf20(one, other)).isEqualTo(20);
				}
			}
		}
	}

	private static List<LongConsumer> methods(Shop shop) {
		return List.of(shop::issue, shop::redeem, shop::cancel);
	}

	private Shop start(Class<?>... beans) {
		return this.deployment.start(beans).getBean(Shop.class);
	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface OldLock {

		String prefix() default "";

		String[] keys();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface ShopLock {

		// tag::prefix[]
		@AliasFor(annotation = DistributedLock.class, attribute = "name")
		String prefix() default "";
		// end::prefix[]

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String key();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface ArrayLock {

		// tag::array[]
		String[] keys(); // only for the old aspect; delete it in release 2

		@AliasFor(annotation = DistributedLock.class, attribute = "name")
		String name();

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String key();
		// end::array[]

	}

	@Aspect
	static class Aspects extends AspectSupport {

		@Around("@annotation(oldLock)")
		public Object lock(ProceedingJoinPoint call, OldLock oldLock) throws Throwable {
			return proceed(call, this.redisson.getLock(oldLock.prefix() + join(oldLock.keys(), call)));
		}

		@Around("@annotation(shopLock)")
		public Object lock(ProceedingJoinPoint call, ShopLock shopLock) throws Throwable {
			// tag::separator[]
			String prefix = shopLock.prefix().isEmpty() ? "" : shopLock.prefix() + ":";
			RLock lock = this.redisson.getLock(prefix + evaluate(shopLock.key(), call));
			// end::separator[]
			return proceed(call, lock);
		}

		@Around("@annotation(arrayLock)")
		public Object lock(ProceedingJoinPoint call, ArrayLock arrayLock) throws Throwable {
			return proceed(call, this.redisson.getLock(join(arrayLock.keys(), call)));
		}

		private static String join(String[] keys, ProceedingJoinPoint call) {
			return Stream.of(keys).map((key) -> evaluate(key, call)).collect(Collectors.joining(":"));
		}

		private Object proceed(ProceedingJoinPoint call, RLock lock) throws Throwable {
			lock.lock();
			try {
				return this.newTransaction.proceed(call);
			}
			finally {
				lock.unlock();
			}
		}

	}

	abstract static class Shop {

		@Autowired
		Coupons coupons;

		public abstract void issue(long id);

		public abstract void redeem(long id);

		public abstract void cancel(long id);

	}

	static class OldShop extends Shop {

		@Override
		@OldLock(prefix = "coupon:", keys = "#id")
		public void issue(long id) {
			this.coupons.issue(id);
		}

		@Override
		@OldLock(keys = "'coupon:' + #id")
		public void redeem(long id) {
			this.coupons.issue(id);
		}

		@Override
		@OldLock(keys = { "'coupon'", "#id" })
		public void cancel(long id) {
			this.coupons.issue(id);
		}

	}

	static class ShopWithBoth extends Shop {

		@Override
		@ShopLock(prefix = "coupon", key = "#id")
		public void issue(long id) {
			this.coupons.issue(id);
		}

		@Override
		@ShopLock(prefix = "coupon", key = "#id")
		public void redeem(long id) {
			this.coupons.issue(id);
		}

		@Override
		@ArrayLock(keys = { "'coupon'", "#id" }, name = "coupon", key = "#id")
		public void cancel(long id) {
			this.coupons.issue(id);
		}

	}

	@Transactional
	static class NewShop extends Shop {

		@Override
		@ShopLock(prefix = "coupon", key = "#id")
		public void issue(long id) {
			this.coupons.issue(id);
		}

		@Override
		@ShopLock(prefix = "coupon", key = "#id")
		public void redeem(long id) {
			this.coupons.issue(id);
		}

		@Override
		@ShopLock(prefix = "coupon", key = "#id")
		public void cancel(long id) {
			this.coupons.issue(id);
		}

	}

}
