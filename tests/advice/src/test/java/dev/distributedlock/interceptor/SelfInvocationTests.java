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

import dev.distributedlock.LockRegistry;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import jakarta.annotation.PostConstruct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for calls of locked methods that bypass the proxy because the bean makes them
 * itself. Reported calls run without the lock, all others run with it.
 */
@ExtendWith(OutputCaptureExtension.class)
class SelfInvocationTests {

	private static final String REPORT = "calls its own locked methods: ";

	@Test
	void selfInvocationFailsAtStartup() {
		LockedBeans.startFails(LockedBeans.context(), Inherited.class, "[run() calls work]");
	}

	@Test
	void callThatAFinalMethodMakesOnTheProxyIsLocked(CapturedOutput output) {
		assertLocked(FinalWorker.class, output);
		assertLocked(ThroughPrivate.class, output);
	}

	@Test
	void callInAMethodThatIsReplacedIsNotReported(CapturedOutput output) {
		assertNotReported(Replacing.class, output);
	}

	@Test
	void callToAnOverriddenMethodIsNotReported(CapturedOutput output) {
		assertNotReported(Overriding.class, output);
	}

	@Test
	void callToAnotherObjectIsNotReported(CapturedOutput output) {
		assertNotReported(Composed.class, output);
	}

	@Test
	void callDuringBeanCreationIsReported(CapturedOutput output) {
		assertReported(LockedBeans.context(), Constructing.class, output,
				"[init() calls work, the constructor calls work]");
	}

	private static void assertReported(ApplicationContextRunner runner, Class<?> bean, CapturedOutput output,
			String calls) {
		int start = output.toString().length();
		runner.withBean(bean).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output.toString().substring(start)).containsOnlyOnce(REPORT)
				.contains(bean.getName() + " " + REPORT, calls);
		});
	}

	private static void assertLocked(Class<? extends Runs> bean, CapturedOutput output) {
		assertNotReported(bean, output);
		LockedBeans.context().withBean(bean).run((context) -> {
			context.getBean(Runs.class).run();
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).requests()).isNotEmpty();
		});
	}

	private static void assertNotReported(Class<?> bean, CapturedOutput output) {
		LockedBeans.context().withBean(bean).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).doesNotContain(REPORT);
		});
	}

	public interface Runs {

		void run();

	}

	abstract static class Template implements Runs {

		@Override
		public void run() {
			work();
		}

		protected abstract void work();

	}

	static class Worker extends Template {

		@Override
		@DistributedLock(name = "worker")
		protected void work() {
		}

	}

	static class Replacing extends Worker {

		@Override
		public void run() {
		}

	}

	static class Inherited implements Runs {

		@Override
		public void run() {
			work();
		}

		@DistributedLock(name = "inherited")
		public void work() {
		}

	}

	static class Overriding extends Inherited {

		@Override
		public void run() {
		}

		@Override
		public void work() {
			super.work();
		}

	}

	abstract static class FinalTemplate implements Runs {

		@Override
		public final void run() {
			work();
		}

		protected abstract void work();

	}

	static class FinalWorker extends FinalTemplate {

		@Override
		@DistributedLock(name = "final")
		protected void work() {
		}

	}

	static class ThroughPrivate implements Runs {

		@Override
		public final void run() {
			forward();
		}

		private void forward() {
			work();
		}

		@DistributedLock(name = "final")
		public void work() {
		}

	}

	interface Chained {

		default void both(Chained other) {
			other.work();
		}

		void work();

	}

	static class Composed implements Chained {

		@Override
		@DistributedLock(name = "composed")
		public void work() {
		}

	}

	static class Constructing {

		Constructing() {
			work();
		}

		@PostConstruct
		private void init() {
			work();
		}

		@DistributedLock(name = "constructing")
		public void work() {
		}

	}

}
