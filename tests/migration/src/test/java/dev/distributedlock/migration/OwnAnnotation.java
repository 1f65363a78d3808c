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

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.migration.OwnAspect.NewTransaction;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.reflect.MethodSignature;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AliasFor;
import org.springframework.core.annotation.Order;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Three releases of an application that keeps its own annotation and its own exception.
 */
final class OwnAnnotation {

	private OwnAnnotation() {
	}

	static class ShopException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		ShopException(String message) {
			super(message);
		}

		ShopException(String message, Throwable cause) {
			super(message, cause);
		}

	}

	/** Only the transaction that comes with the lock can write. */
	@Transactional(readOnly = true)
	abstract static class Service {

		@Autowired
		Coupons coupons;

		public abstract void issue(long id);

		public abstract void issueAtOnce(long id);

		public abstract CompletableFuture<Long> future(long id);

		public abstract Mono<Long> mono(long id);

	}

	abstract static class AspectSupport {

		@Autowired
		RedissonClient redisson;

		@Autowired
		NewTransaction newTransaction;

		static String evaluate(String key, ProceedingJoinPoint call) {
			MethodBasedEvaluationContext context = new MethodBasedEvaluationContext(call.getTarget(),
					((MethodSignature) call.getSignature()).getMethod(), call.getArgs(),
					new DefaultParameterNameDiscoverer());
			return Objects
				.requireNonNull(new SpelExpressionParser().parseExpression(key).getValue(context, String.class));
		}

	}

	/** The release before the migration. */
	interface Before {

		// tag::before[]
		@Target(ElementType.METHOD)
		@Retention(RetentionPolicy.RUNTIME)
		@interface ShopLock {

			String key();

			long waitTime() default 30;

			long leaseTime() default 60;

			TimeUnit timeUnit() default TimeUnit.SECONDS;

		}
		// end::before[]

		@Aspect
		class LockAspect extends AspectSupport {

			// tag::aspect[]
			@Around("@annotation(shopLock)")
			public Object lock(ProceedingJoinPoint call, ShopLock shopLock) throws Throwable {
				RLock lock = this.redisson.getLock(evaluate(shopLock.key(), call));
				if (!lock.tryLock(shopLock.waitTime(), shopLock.leaseTime(), shopLock.timeUnit())) {
					throw new ShopException("Busy");
				}
				try {
					return this.newTransaction.proceed(call); // has REQUIRES_NEW
				}
				finally {
					lock.unlock();
				}
			}
			// end::aspect[]

		}

		class Shop extends Service {

			@Override
			@ShopLock(key = "'coupon:' + #id")
			public void issue(long id) {
				this.coupons.issue(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = 50, timeUnit = TimeUnit.MILLISECONDS)
			public void issueAtOnce(long id) {
				this.coupons.issue(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = 0)
			public CompletableFuture<Long> future(long id) {
				return CompletableFuture.completedFuture(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = 0)
			public Mono<Long> mono(long id) {
				return Mono.just(id);
			}

		}

	}

	/** Release 1. */
	interface Both {

		// tag::both[]
		@Target(ElementType.METHOD)
		@Retention(RetentionPolicy.RUNTIME)
		@DistributedLock
		@interface ShopLock {

			@AliasFor(annotation = DistributedLock.class, attribute = "key")
			String key();

			@AliasFor(annotation = DistributedLock.class, attribute = "waitTime")
			String waitTime() default "30s";

		}
		// end::both[]

		@Aspect
		class LockAspect extends AspectSupport {

			@Around("@annotation(shopLock)")
			public Object lock(ProceedingJoinPoint call, ShopLock shopLock) throws Throwable {
				RLock lock = this.redisson.getLock(evaluate(shopLock.key(), call));
				// tag::wait[]
				Duration waitTime = DurationStyle.detectAndParse(shopLock.waitTime());
				if (!lock.tryLock(waitTime.toMillis(), TimeUnit.MILLISECONDS)) {
					throw new ShopException("Busy");
				}
				// end::wait[]
				try {
					return this.newTransaction.proceed(call);
				}
				finally {
					lock.unlock();
				}
			}

		}

		@Order(Ordered.LOWEST_PRECEDENCE - 1)
		class OrderedLockAspect extends LockAspect {

		}

		// tag::translator[]
		@Aspect
		@Order(Ordered.LOWEST_PRECEDENCE - 2)
		class BusyLockTranslator {

			@Around("@annotation(shopLock)")
			public Object translate(ProceedingJoinPoint call, ShopLock shopLock) throws Throwable {
				try {
					Object result = call.proceed();
					if (result instanceof CompletableFuture<?> future) {
						return future.exceptionallyCompose((ex) -> CompletableFuture.failedFuture(translated(ex)));
					}
					return (result instanceof Mono<?> mono) ? mono.onErrorMap(this::translated) : result;
				}
				catch (LockBusyException ex) {
					throw translated(ex);
				}
			}

			private Throwable translated(Throwable ex) {
				return (ex instanceof LockBusyException) ? new ShopException("Busy", ex) : ex;
			}

		}
		// end::translator[]

		/** Has the order of an aspect without {@code @Order}. */
		@Order
		class UnorderedTranslator extends BusyLockTranslator {

		}

		class Shop extends Service {

			@Override
			@ShopLock(key = "'coupon:' + #id")
			public void issue(long id) {
				this.coupons.issue(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = "50ms")
			public void issueAtOnce(long id) {
				this.coupons.issue(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = "0")
			public CompletableFuture<Long> future(long id) {
				return CompletableFuture.completedFuture(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = "0")
			public Mono<Long> mono(long id) {
				return Mono.just(id);
			}

		}

	}

	/** Release 2. */
	interface After {

		// tag::after[]
		@Target(ElementType.METHOD)
		@Retention(RetentionPolicy.RUNTIME)
		@DistributedLock
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@interface ShopLock {

			@AliasFor(annotation = DistributedLock.class, attribute = "key")
			String key();

			@AliasFor(annotation = DistributedLock.class, attribute = "waitTime")
			String waitTime() default "30s";

		}
		// end::after[]

		@Aspect
		@Order(Ordered.LOWEST_PRECEDENCE - 2)
		class BusyLockTranslator {

			/** Applies the translator of release 1 to the annotation of this release. */
			@Around("@annotation(shopLock)")
			@SuppressWarnings("NullAway") // The annotation only selects the methods.
			public Object translate(ProceedingJoinPoint call, ShopLock shopLock) throws Throwable {
				return new Both.BusyLockTranslator().translate(call, null);
			}

		}

		class Shop extends Service {

			@Override
			@ShopLock(key = "'coupon:' + #id")
			public void issue(long id) {
				this.coupons.issue(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = "50ms")
			public void issueAtOnce(long id) {
				this.coupons.issue(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = "0")
			public CompletableFuture<Long> future(long id) {
				return CompletableFuture.completedFuture(id);
			}

			@Override
			@ShopLock(key = "'coupon:' + #id", waitTime = "0")
			public Mono<Long> mono(long id) {
				return Mono.just(id);
			}

			@ShopLock(key = "'coupon:' + #id")
			@Transactional(readOnly = true)
			public boolean isReadOnlyWithOwnTransactional(long id) {
				return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
			}

		}

	}

}
