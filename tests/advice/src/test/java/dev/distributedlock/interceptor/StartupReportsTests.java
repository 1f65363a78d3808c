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
import dev.distributedlock.annotation.ScheduledLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the reports that an application logs at startup.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartupReportsTests {

	private final ApplicationContextRunner runner = LockedBeans.engine().withBean(Orders.class);

	@Test
	void contradictoryDurationsAreReportedTogetherAtStartup() {
		this.runner.withBean(Contradicting.class)
			.withPropertyValues("distributed-lock.locks.two.max-hold=1m")
			.run((context) -> assertThat(context.getStartupFailure())
				.isInstanceOf(InvalidLockDeclarationException.class)
				.hasMessageStartingWith("2 methods cannot be locked:")
				.hasMessageContainingAll(
						"@DistributedLock on " + Contradicting.class.getName() + ".one(): the lock 'one'",
						"@ScheduledLock on " + Contradicting.class.getName() + ".two(): the lock 'two'",
						"distributed-lock.locks.two"));
	}

	@Test
	void propertyThatOnlyASubclassMayHaveIsReported(CapturedOutput output) {
		this.runner.withBean(Readers.class)
			.run((context) -> assertThat(output)
				.containsOnlyOnce(
						"reads the property 'idd' (at position 6), which StartupReportsTests.Open does not have")
				.doesNotContain("Readers.present", "Readers.unknown"));
	}

	@Test
	void callsOfLockedMethodsWithinTheObjectAreReportedTogether() {
		LockedBeans.startFails(this.runner, Calling.class, "Calling.locked()",
				"[direct() calls locked, inLambda() calls locked, reference() calls locked]");
	}

	@Test
	void callsThroughAnotherReferenceAreNotReported(CapturedOutput output) {
		this.runner.withBean(Careful.class)
			.run((context) -> assertThat(output).doesNotContain("its own locked methods"));
	}

	static class Open {

		public String getId() {
			return "1";
		}

	}

	static class Readers {

		@DistributedLock(name = "orders", key = "#open.idd")
		public void missing(Open open) {
		}

		@DistributedLock(name = "orders", key = "#open.id")
		public void present(Open open) {
		}

		@DistributedLock(name = "orders", key = "#any.id")
		public void unknown(Object any) {
		}

	}

	static class Calling {

		@DistributedLock(name = "orders")
		public void locked() {
		}

		public void direct() {
			locked();
		}

		public Runnable inLambda() {
			return () -> {
				if (hashCode() != 0) {
					locked();
				}
			};
		}

		public Runnable reference() {
			return this::locked;
		}

		@DistributedLock(name = "orders")
		public void recursive(int depth) {
			if (depth > 0) {
				recursive(depth - 1);
			}
		}

	}

	static class Careful {

		private final ObjectProvider<Careful> self;

		Careful(ObjectProvider<Careful> self) {
			this.self = self;
		}

		@DistributedLock(name = "orders")
		public void locked() {
		}

		public void throughProvider() {
			this.self.getObject().locked();
		}

		public void ofAnother(Careful other) {
			other.locked();
		}

	}

	static class Orders {

		@DistributedLock(name = "orders")
		public void named() {
		}

		@DistributedLock
		public void unnamed() {
		}

	}

	static class Contradicting {

		@DistributedLock(name = "one", holdAtLeast = "2m", maxHold = "1m")
		public void one() {
		}

		@ScheduledLock(name = "two", holdAtLeast = "2m")
		public void two() {
		}

	}

}
