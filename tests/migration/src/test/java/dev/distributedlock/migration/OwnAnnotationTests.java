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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.migration.Deployment.Call;
import dev.distributedlock.migration.OwnAnnotation.After;
import dev.distributedlock.migration.OwnAnnotation.Before;
import dev.distributedlock.migration.OwnAnnotation.Both;
import dev.distributedlock.migration.OwnAnnotation.Service;
import dev.distributedlock.migration.OwnAnnotation.ShopException;
import dev.distributedlock.migration.OwnAspect.NewTransaction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Rolling deployments of {@link OwnAnnotation}.
 */
@TestInstance(Lifecycle.PER_CLASS)
class OwnAnnotationTests {

	/** Negative, because {@link Deployment} uses the positive IDs. */
	private final AtomicLong ids = new AtomicLong();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=in-memory");

	private Deployment deployment;

	private Service before;

	private Service both;

	private Service bothWithOrder;

	private Service after;

	/** Has neither the aspect nor its transaction, and a translator without an order. */
	private Service mistaken;

	@BeforeAll
	void start() {
		this.deployment = new Deployment();
		this.before = start(Before.Shop.class, Before.LockAspect.class, NewTransaction.class);
		this.both = start(Both.Shop.class, Both.LockAspect.class, NewTransaction.class, Both.BusyLockTranslator.class);
		this.bothWithOrder = start(Both.Shop.class, Both.OrderedLockAspect.class, NewTransaction.class,
				Both.BusyLockTranslator.class);
		this.after = start(After.Shop.class, After.BusyLockTranslator.class);
		this.mistaken = start(Both.Shop.class, Both.UnorderedTranslator.class);
	}

	@AfterAll
	void stop() {
		if (this.deployment != null) {
			this.deployment.close();
		}
	}

	@Test
	void onlyTheReleaseWithBothLocksLosesNoUpdate() {
		for (Service both : List.of(this.both, this.bothWithOrder)) {
			assertThat(this.deployment.storedOf20(this.before::issue, both::issue)).isEqualTo(20);
			assertThat(this.deployment.storedOf20(both::issue, this.after::issue)).isEqualTo(20);
		}
		assertThat(this.deployment.storedOf20(this.before::issue, this.after::issue)).isEqualTo(10);
	}

	@Test
	void callersOfEachReleaseCatchTheirOwnException() {
		for (Service both : List.of(this.both, this.bothWithOrder)) {
			whileHeldBy(both, (id) -> {
				for (Service caller : List.of(this.before, this.both, this.bothWithOrder, this.after)) {
					assertThatExceptionOfType(ShopException.class).isThrownBy(() -> caller.issueAtOnce(id));
				}
			});
			for (Service holder : List.of(this.before, this.after)) {
				whileHeldBy(holder,
						(id) -> assertThatExceptionOfType(ShopException.class).isThrownBy(() -> both.issueAtOnce(id)));
			}
		}
	}

	@Test
	void waitTimeOfTheMethodAppliesToTheNewLock() {
		whileHeldBy(this.after, (id) -> {
			for (Service caller : List.of(this.both, this.after)) {
				assertThatException().isThrownBy(() -> caller.issueAtOnce(id))
					.havingCause()
					.isInstanceOfSatisfying(LockBusyException.class,
							(busy) -> assertThat(busy.waitTime().orElseThrow()).hasMillis(50));
			}
		});
	}

	@Test
	void futureAndMonoFailWithTheExceptionThatTheOldAspectThrew() {
		whileHeldBy(this.before, (id) -> {
			assertThatExceptionOfType(ShopException.class).isThrownBy(() -> this.before.future(id).isDone());
			assertThatExceptionOfType(ShopException.class).isThrownBy(() -> this.before.mono(id).toString());
			assertResultsFail(this.both, id, ShopException.class);
		});
		whileHeldBy(this.after, (id) -> {
			assertResultsFail(this.both, id, ShopException.class);
			assertResultsFail(this.after, id, ShopException.class);
		});
	}

	@Test
	void futureAndMonoHaveTheirValueIfTheLockIsAvailable() {
		for (Service service : List.of(this.both, this.bothWithOrder, this.after)) {
			long id = this.ids.decrementAndGet();
			assertThat(service.future(id)).succeedsWithin(Deployment.PATIENCE).isEqualTo(id);
			assertThat(service.mono(id - 1000).block(Deployment.PATIENCE)).isEqualTo(id - 1000);
		}
	}

	@Test
	void translatorWithoutOrderDoesNotSeeABusyLock() {
		whileHeldBy(this.after, (id) -> {
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> this.mistaken.issueAtOnce(id));
			assertResultsFail(this.mistaken, id, LockBusyException.class);
		});
	}

	@Test
	void methodIsReadOnlyWithoutTheTransactionOfTheAspect() {
		assertThatException().isThrownBy(() -> this.mistaken.issue(this.ids.decrementAndGet()))
			.withStackTraceContaining("read-only transaction");
	}

	@Test
	void transactionalOnTheMethodOverridesThatOfTheAnnotation() {
		assertThat(((After.Shop) this.after).isReadOnlyWithOwnTransactional(this.ids.decrementAndGet())).isTrue();
	}

	@Test
	void numericTimesFailAtStartup() {
		this.runner.withBean(Leased.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'leaseTime'"));
		this.runner.withBean(Timed.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'waitTime'"));
	}

	@Test
	void keyWithoutAliasFailsAtStartup() {
		this.runner.withBean(Plain.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("@AliasFor"));
	}

	@Test
	void valueWithoutAliasFailsAtStartup() {
		this.runner.withBean(Valued.class)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("attribute 'value' has no effect"));
	}

	private static void assertResultsFail(Service caller, long id, Class<? extends Exception> type) {
		assertThat(caller.future(id)).failsWithin(Deployment.PATIENCE)
			.withThrowableThat()
			.withCauseExactlyInstanceOf(type);
		Mono<Long> mono = caller.mono(id);
		assertThatExceptionOfType(type).isThrownBy(() -> mono.block(Deployment.PATIENCE));
	}

	private void whileHeldBy(Service holder, LongConsumer assertions) {
		long id = this.ids.decrementAndGet();
		CompletableFuture<Void> held = new CompletableFuture<>();
		CompletableFuture<Void> resume = new CompletableFuture<>();
		Call call = Call.start(() -> {
			Coupons.AFTER_READ.set(() -> {
				held.complete(null);
				resume.join();
			});
			holder.issue(id);
		});
		try {
			assertThat(held).succeedsWithin(Deployment.PATIENCE);
			assertions.accept(id);
		}
		finally {
			resume.complete(null);
		}
		assertThat(call.result()).succeedsWithin(Deployment.PATIENCE);
	}

	private Service start(Class<?>... beans) {
		return this.deployment.start(beans).getBean(Service.class);
	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface TimedLock {

		long waitTime() default 5;

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface LeasedLock {

		long leaseTime() default 3;

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface PlainLock {

		String key();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface ValueLock {

		String value();

	}

	static class Timed {

		@TimedLock
		public void issue() {
		}

	}

	static class Leased {

		@LeasedLock
		public void issue() {
		}

	}

	static class Plain {

		@PlainLock(key = "#id")
		public void issue(long id) {
		}

	}

	static class Valued {

		@ValueLock("#id")
		public LockKey issue(long id) {
			return LockContext.current().key();
		}

		@ValueLock("#id")
		public LockKey redeem(long id) {
			return LockContext.current().key();
		}

	}

}
