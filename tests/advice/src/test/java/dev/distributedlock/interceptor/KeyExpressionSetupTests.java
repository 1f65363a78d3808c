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

import java.util.concurrent.CompletableFuture;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that a key does not depend on its callers' class loaders, and that a client is
 * not blamed for a mistake in the expression.
 */
class KeyExpressionSetupTests {

	private static final String NAMES = "dev.distributedlock.interceptor.KeyExpressionSetupTests.Names";

	@Test
	void classesAreFoundIfTheFirstCallerCannotSeeThem() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			withoutApplicationClasses(() -> orders.byStaticMethod(1));
			withoutApplicationClasses(() -> orders.byConstructor(1));
			orders.byStaticMethod(2);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("order-2"));
			orders.byConstructor(3);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("order-3"));
		});
	}

	@Test
	void unknownClassOfAConstructorFailsAtStartup() {
		LockedBeans.startFails(LockedBeans.context(), UnknownClass.class, "class 'Missing', which does not exist");
	}

	@Test
	void misspelledMethodIsNotAnInvalidKey() {
		LockedBeans.with(Orders.class,
				(orders, locks) -> assertThatIllegalStateException().isThrownBy(() -> orders.misspelled(1))
					.withMessageContainingAll("Orders.misspelled(", "METHOD_NOT_FOUND", "Correct the expression"));
	}

	@Test
	void valueThatMatchesNoMethodIsAnInvalidKey() {
		LockedBeans.with(Orders.class, (orders, locks) -> {
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> orders.byStaticMethod(null));
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> orders.trimmed(7));
		});
	}

	/** Like the common pool in an executable jar. */
	private static void withoutApplicationClasses(Runnable call) {
		CompletableFuture.runAsync(call, (task) -> {
			Thread thread = new Thread(task);
			thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
			thread.start();
		}).join();
	}

	public record Names(int id) {

		public static String of(int id) {
			return "order-" + id;
		}

		public String order() {
			return of(this.id);
		}

	}

	static class Orders {

		@DistributedLock(key = "T(" + NAMES + ").of(#id)")
		public void byStaticMethod(@Nullable Integer id) {
		}

		@DistributedLock(key = "new " + NAMES + "(#id).order()")
		public void byConstructor(int id) {
		}

		@DistributedLock(key = "T(" + NAMES + ").off(#id)")
		public void misspelled(int id) {
		}

		@DistributedLock(key = "#value.trim()")
		public void trimmed(Object value) {
		}

		@DistributedLock(key = "new int[] { #one, #two }")
		public void byArray(int one, int two) {
		}

	}

	static class UnknownClass {

		@DistributedLock(key = "new Missing(#id)")
		public void pay(long id) {
		}

	}

}
