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
package dev.distributedlock.test;

import java.time.Duration;

import dev.distributedlock.LockKey;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests how contexts are shared, reset and closed.
 */
class TestLocksContextTests {

	@Test
	void testClassesWithTheSameConfigurationShareAContext() {
		assertThat(context(First.class)).isSameAs(context(Second.class)).isNotSameAs(context(Other.class));
	}

	@Test
	void locksAreResetAfterEachTestMethod() throws Exception {
		TestContextManager manager = new TestContextManager(First.class);
		TestLocks locks = context(First.class).getBean(TestLocks.class);
		locks.holdElsewhere("orders", "42");
		manager.afterTestMethod(new First(), First.class.getDeclaredMethod("test"), null);
		assertThat(locks).isFree("orders", "42");
	}

	@Test
	void contextIsNotLoadedToBeReset() {
		TestContextManager manager = new TestContextManager(NeverLoaded.class);
		new TestLocksResetListener().afterTestMethod(manager.getTestContext());
		assertThat(manager.getTestContext().hasApplicationContext()).isFalse();
	}

	@Test
	void testWithoutTheAnnotationHasTheStoreOfTheApplication() {
		assertThatExceptionOfType(NoSuchBeanDefinitionException.class)
			.isThrownBy(() -> context(Other.class).getBean(TestLocks.class));
	}

	@Test
	void contextIsClosedWithoutDelay() {
		ApplicationContext context = context(Closed.class);
		TestLocks locks = context.getBean(TestLocks.class);
		locks.holdElsewhere("orders", "42");
		// Leaves a release behind that is retried after the command timeout, in case the
		// first attempt arrives later.
		locks.loseReply(StoreOperation.ACQUIRE);
		assertThat(context.getBean(Shop.class).pay("43")).isOne();
		long start = System.nanoTime();
		((ConfigurableApplicationContext) context).close();
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
	}

	@Test
	void closingAChildContextResetsNothing() {
		ApplicationContext context = context(First.class);
		TestLocks locks = context.getBean(TestLocks.class);
		try (RemoteHolder other = locks.holdElsewhere("orders", "42")) {
			GenericApplicationContext child = new GenericApplicationContext(context);
			child.refresh();
			child.close();
			assertThat(locks.holder(LockKey.of("orders", "42"))).isPresent();
		}
	}

	private static ApplicationContext context(Class<?> testClass) {
		return new TestContextManager(testClass).getTestContext().getApplicationContext();
	}

	@SpringBootTest(classes = Shop.class)
	@AutoConfigureTestLocks
	static class First {

		void test() {
		}

	}

	@SpringBootTest(classes = Shop.class)
	@AutoConfigureTestLocks
	static class Second {

	}

	@SpringBootTest(classes = Shop.class)
	static class Other {

	}

	@SpringBootTest(classes = Shop.class, properties = "distributed-lock.command-timeout=20s")
	@AutoConfigureTestLocks
	static class Closed {

	}

	@SpringBootTest(classes = Shop.class, properties = "never=loaded")
	@AutoConfigureTestLocks
	static class NeverLoaded {

	}

}
