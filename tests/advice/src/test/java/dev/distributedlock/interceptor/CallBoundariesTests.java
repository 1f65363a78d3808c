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

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.job.JobLocks;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests which advice, threads and declarations belong to a locked call.
 */
class CallBoundariesTests {

	@Test
	void otherAdviceWithTheSameOrderRunsInsideTheLock() {
		withAdvice((call) -> call.proceed() + " under " + LockContext.current().name()).withBean(Orders.class)
			.run((context) -> assertThat(context.getBean(Orders.class).pay()).isEqualTo("paid under orders"));
	}

	@Test
	void closestDeclarationReplacesTheInheritedOne() {
		LockedBeans.with(Gifts.class, (gifts, locks) -> {
			gifts.pay();
			assertThat(locks.keys()).containsExactly(LockKey.of("gifts"));
		});
	}

	@Test
	void threadThatHasStartedAStageDoesNotReenterItsLock() {
		LockedBeans.engine().withBean(Orders.class).run((context) -> {
			Orders orders = context.getBean(Orders.class);
			CompletableFuture<Void> work = new CompletableFuture<>();
			orders.ship(work);
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(orders::pay);
			work.complete(null);
		});
	}

	@Test
	void stageThatCannotJoinItsTransactionReleasesItsLock() {
		LockTransactions broken = new LockTransactions() {

			@Override
			public Release join(List<LockLease> leases) {
				throw new IllegalStateException("planned by test");
			}

		};
		LockedBeans.engine().withBean(LockTransactions.class, () -> broken).withBean(Orders.class).run((context) -> {
			assertThat(context.getBean(Orders.class).ship(new CompletableFuture<>())).isCompletedExceptionally();
			assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
		});
	}

	@Test
	void jobWithoutANameIsLookedUpUnderTheKeyThatItLocks() {
		LockedBeans.engine()
			.withBean(Report.class)
			.run((context) -> assertThat(context.getBean(Report.class).write())
				.isEqualTo(context.getBean(JobLocks.class).all().get(0).key()));
	}

	@Test
	void eachSubscriptionPassesTheInnerAdviceWithTheClassLoaderOfTheCaller() {
		List<ClassLoader> seen = new CopyOnWriteArrayList<>();
		ClassLoader application = new ClassLoader(getClass().getClassLoader()) {
		};
		withAdvice((call) -> {
			seen.add(Thread.currentThread().getContextClassLoader());
			return call.proceed();
		}).run((context) -> {
			ClassLoader before = ClassUtils.overrideThreadContextClassLoader(application);
			Mono<String> quote = context.getBean(Quotes.class).quote();
			ClassUtils.overrideThreadContextClassLoader(before);
			quote.repeat(1).blockLast();
		});
		assertThat(seen).containsExactly(application, application);
	}

	@Test
	void resultThatCausesAWarningIsStillReturned() {
		LockedBeans.with(Quotes.class, (quotes, locks) -> assertThat(quotes.lazily()).isInstanceOf(Stream.class));
	}

	@Test
	void failedSubscriptionKeepsItsMinimumHoldTime() {
		LockedBeans.engine().withBean(Quotes.class).run((context) -> {
			Mono<String> throttled = context.getBean(Quotes.class).throttled();
			assertThatIllegalStateException().isThrownBy(throttled::block);
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(throttled::block);
		});
	}

	private static ApplicationContextRunner withAdvice(MethodInterceptor advice) {
		DefaultPointcutAdvisor other = new DefaultPointcutAdvisor(
				AnnotationMatchingPointcut.forMethodAnnotation(DistributedLock.class), advice);
		other.setOrder(DistributedLockProperties.DEFAULT_ORDER);
		return LockedBeans.engine()
			.withBean(Advisor.class, () -> other, (bean) -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
			.withBean(Quotes.class);
	}

	public static class Quotes {

		@DistributedLock(name = "quotes", holdAtLeast = "1m", waitTime = "0")
		public Mono<String> throttled() {
			return Mono.error(new IllegalStateException("planned by test"));
		}

		@DistributedLock(name = "quotes")
		public Mono<String> quote() {
			return Mono.just("quoted");
		}

		@DistributedLock(name = "quotes")
		public Object lazily() {
			return Stream.of("quoted");
		}

	}

	static class Orders {

		@DistributedLock(name = "orders", waitTime = "0")
		String pay() {
			return "paid";
		}

		@DistributedLock(name = "orders")
		CompletableFuture<Void> ship(CompletableFuture<Void> work) {
			return work;
		}

	}

	static class Gifts extends Orders {

		@Override
		@DistributedLock(name = "gifts")
		String pay() {
			return "given";
		}

	}

	static class Report {

		@ScheduledLock(holdAtLeast = "1m")
		LockKey write() {
			return LockContext.current().key();
		}

	}

}
