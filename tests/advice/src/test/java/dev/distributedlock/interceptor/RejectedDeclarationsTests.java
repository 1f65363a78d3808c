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

import java.time.Duration;
import java.util.List;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.ScheduledLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Declarations whose attributes would be ignored, or whose locks would exclude nothing.
 */
class RejectedDeclarationsTests {

	@Test
	void sharedLockNeedsANameOrAKey() {
		LockedBeans.startFails(LockedBeans.context(), LonelyReader.class, "neither a name nor a key");
	}

	@Test
	void transactionScopedLockHasNoLeaseAttributes() {
		LockedBeans.startFails(LockedBeans.context(), LeaseInTransaction.class,
				"[mode, permits, fair, leaseTime, maxHold, holdAtLeast] cannot apply");
	}

	@Test
	void transactionScopedLockNeedsADatabase() {
		LockedBeans.startFails(LockedBeans.context(), InTransaction.class, "inTransaction = true", "lock-store-jdbc");
	}

	@Test
	void leaseNeedsAStore() {
		LockedBeans.startFails(LockedBeans.engine().withPropertyValues("distributed-lock.store=none"), Later.class,
				"is 'none'");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void jobIsNotAdvisedToUseAttributesThatItLacks(CapturedOutput output) {
		LockedBeans.startFails(LockedBeans.engine().withPropertyValues("distributed-lock.store=none"), Report.class,
				"Set that property to a store.");
		LockedBeans.engine()
			.withPropertyValues("distributed-lock.locks[Report.write].permits=3")
			.withBean(Report.class)
			.run((context) -> assertThat(output).contains("permits does not apply", "Remove the property"));
	}

	@Test
	void durationMayComeFromABean() {
		for (Object lease : List.of("PT1M", Duration.ofMinutes(1))) {
			LockedBeans.with(LockedBeans.context().withBean("settings", Settings.class, () -> new Settings(lease)),
					Configured.class, Configured.class, (bean, locks) -> {
						bean.pay();
						assertThat(locks.last().options().leaseTime()).isEqualTo(Duration.ofMinutes(1));
					});
		}
	}

	@Test
	void durationFromABeanMustBeAvailableAtStartup() {
		LockedBeans.startFails(LockedBeans.context(), Configured.class, "leaseTime", "'settings'", "placeholder");
		LockedBeans.startFails(LockedBeans.context().withBean("settings", Settings.class, () -> new Settings(60_000)),
				Configured.class, "resolved to \"60000\"", "no unit");
		LockedBeans.startFails(LockedBeans.context().withBean("settings", Configured.class), Object.class, "leaseTime",
				"does not depend on this one");
		LockedBeans.startFails(LockedBeans.context(), WaitFromArgument.class, "refers to an argument");
	}

	@Test
	void wovenAsyncAspectWouldRunTheMethodAfterTheRelease() {
		LockedBeans.startFails(
				LockedBeans.context()
					.withBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME, Object.class),
				Later.class, "ASPECTJ");
	}

	@Test
	void beansCannotShareAJob() {
		LockedBeans.startFails(LockedBeans.engine().withBean("other", Report.class), Report.class,
				"skip each other's runs");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void permitsForAnExclusiveLockCauseAWarning(CapturedOutput output) {
		LockedBeans.engine()
			.withPropertyValues("distributed-lock.locks.mail.permits=3", "distributed-lock.locks.print.permits=3")
			.withBean(Later.class)
			.run((context) -> assertThat(output).contains("mail.permits does not apply")
				.doesNotContain("print.permits"));
	}

	@Test
	void interfaceProxyMustExposeTheLockedMethod() {
		LockedBeans.startFails(LockedBeans.interfaceProxies(), Task.class, "proxy cannot intercept it");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void proxyWithoutTheLockAdviceCausesAWarning(CapturedOutput output) {
		LockedBeans.context()
			.withInitializer((context) -> context.getBeanFactory()
				.registerSingleton("later", new ProxyFactory(new Later()).getProxy()))
			.run((context) -> assertThat(output).contains("Bean 'later'", "WITHOUT the lock"));
	}

	static class Task implements Runnable {

		@Override
		public void run() {
		}

		@DistributedLock
		public void pay() {
		}

	}

	record Settings(Object lease) {
	}

	static class Configured {

		@DistributedLock(leaseTime = "#{@settings.lease}")
		void pay() {
		}

	}

	static class WaitFromArgument {

		@DistributedLock(waitTime = "#{#time ?: '1s'}")
		void pay(Duration time) {
		}

	}

	static class LonelyReader {

		@DistributedLock(mode = LockMode.SHARED)
		void read() {
		}

	}

	static class LeaseInTransaction {

		@DistributedLock(name = "a", inTransaction = true, mode = LockMode.SHARED, permits = 2, fair = true,
				leaseTime = "1s", maxHold = "1s", holdAtLeast = "1s")
		void pay() {
		}

	}

	static class InTransaction {

		@DistributedLock(inTransaction = true)
		void pay() {
		}

	}

	static class Later {

		@Async
		@DistributedLock(name = "mail")
		void send() {
		}

		@DistributedLock(name = "print", permits = 2)
		void print() {
		}

	}

	static class Report {

		@ScheduledLock(holdAtLeast = "1m")
		void write() {
		}

	}

}
