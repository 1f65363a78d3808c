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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.Optional;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.testsupport.RecordingLockRegistry.State;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.annotation.AliasFor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for annotations composed with the lock annotation, and for the one that disables
 * it.
 */
class ComposedLockTests {

	private static final LockOptions ONCE = LockOptions.builder().waitTime(Duration.ZERO).build();

	private final ApplicationContextRunner runner = LockedBeans.context()
		.withPropertyValues("shop.name=orders", "shop.wait=7s");

	@Test
	void tryLockTriesOnceAndSkips() {
		LockedBeans.with(this.runner, Jobs.class, Jobs.class, (jobs, locks) -> {
			assertThat(jobs.tried("1")).contains("1");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("imports", "1"));
			assertThat(locks.last().options()).isEqualTo(ONCE);
			assertThat(jobs.triedByValue("2")).isEqualTo(2);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("2"));
			locks.state(State.BUSY);
			assertThat(jobs.tried("1")).isEmpty();
			assertThat(jobs.triedByValue("2")).isZero();
		});
	}

	@Test
	void scheduledLockTriesOnceAndSkips() {
		LockedBeans.with(this.runner, Jobs.class, Jobs.class, (jobs, locks) -> {
			jobs.scheduled();
			assertThat(locks.requests().get(0).key()).isEqualTo(LockKey.of("report", "@ScheduledLock", "hold=PT10M"));
			assertThat(locks.requests().get(0).options().waitTime()).isZero();
			assertThat(locks.last().key()).isEqualTo(LockKey.of("report"));
			locks.state(State.BUSY);
			jobs.scheduled();
			assertThat(jobs.runs()).isEqualTo(1);
		});
	}

	@Test
	void customAnnotationMayHavePlaceholdersAndOverrideAttributes() {
		LockedBeans.with(this.runner, Jobs.class, Jobs.class, (jobs, locks) -> {
			jobs.ordered("1");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("orders", "1"));
			assertThat(locks.last().options().waitTime()).isEqualTo(Duration.ofSeconds(7));
			jobs.orderedAtOnce("1");
			assertThat(locks.last().options().waitTime()).isZero();
			locks.state(State.BUSY);
			assertThat(jobs.orderedAtOnce("1")).isNull();
		});
	}

	@Test
	void customAnnotationBuiltOnAComposedOneIsFound() {
		LockedBeans.with(this.runner, Jobs.class, Jobs.class, (jobs, locks) -> {
			jobs.twiceComposed();
			assertThat(locks.last().key()).isEqualTo(LockKey.of("twice"));
			assertThat(locks.last().options()).isEqualTo(ONCE);
		});
	}

	@Test
	void differentAnnotationsOfOneMethodAreSeveralLocks() {
		LockedBeans.with(this.runner, Jobs.class, Jobs.class, (jobs, locks) -> {
			jobs.both("1");
			assertThat(locks.keys()).containsExactly(LockKey.of("a"), LockKey.of("orders", "1"));
		});
	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "${shop.name}", key = "#id", waitTime = "${shop.wait}")
	@interface OrderLock {

		@AliasFor(annotation = DistributedLock.class)
		String waitTime() default "${shop.wait}";

		@AliasFor(annotation = DistributedLock.class, attribute = "whenBusy")
		WhenBusy ifBusy() default WhenBusy.THROW;

		/** For other code of the application. */
		String value() default "";

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "twice")
	@interface Twice {

	}

	static class Jobs {

		private int runs;

		public int runs() {
			return this.runs;
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "imports", key = "#id")
		public Optional<String> tried(String id) {
			return Optional.of(id);
		}

		@DistributedLock(key = "#id", waitTime = "0", whenBusy = WhenBusy.SKIP)
		public int triedByValue(String id) {
			return Integer.parseInt(id);
		}

		@ScheduledLock(name = "report", holdAtLeast = "10m")
		public void scheduled() {
			this.runs++;
		}

		@OrderLock
		public String ordered(String id) {
			return id;
		}

		@OrderLock(waitTime = "0", ifBusy = WhenBusy.SKIP)
		public String orderedAtOnce(String id) {
			return id;
		}

		@Twice
		public void twiceComposed() {
		}

		@OrderLock
		@DistributedLock(name = "a")
		public void both(String id) {
		}

	}

}
