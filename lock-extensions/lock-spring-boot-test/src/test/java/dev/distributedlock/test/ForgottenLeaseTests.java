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

import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that acquire a lock and do not release it, with the listener that the test kit
 * adds to all Spring tests.
 */
class ForgottenLeaseTests {

	private static final Object INSTANCE = new Object();

	private static final Method METHOD = ReflectionUtils.getUniqueDeclaredMethods(Runnable.class)[0];

	private static final LockRequest ORDER = LockRequest.of("orders", 42);

	private final DefaultLockRegistry another = DefaultLockRegistry.builder(new InMemoryLockStore()).build();

	@Test
	void testThatLeavesALeaseBehindFailsAndTheNextOneDoesNotHoldIt() throws Exception {
		TestContextManager forgetful = new TestContextManager(WithLocks.class);
		begin(forgetful);
		LockRegistry locks = forgetful.getTestContext().getApplicationContext().getBean(LockRegistry.class);
		locks.acquire(ORDER);
		this.another.acquire(LockRequest.of("customers"));
		assertThatIllegalStateException().isThrownBy(() -> end(forgetful))
			.withMessageContaining("run has not closed its leases of [lock 'customers', lock 'orders']");
		assertThat(LockContext.leases()).isEmpty();
		begin(forgetful);
		end(forgetful);
		this.another.close();
	}

	@Test
	void testThatLeavesALeaseBehindAlsoFailsIfItsContextIsClosed() throws Exception {
		TestContextManager forgetful = new TestContextManager(WithDirtyContext.class);
		begin(forgetful);
		forgetful.getTestContext().getApplicationContext().getBean(LockRegistry.class).acquire(ORDER);
		assertThatIllegalStateException().isThrownBy(() -> end(forgetful))
			.withMessageContaining("run has not closed its leases of [lock 'orders']");
		assertThat(forgetful.getTestContext().hasApplicationContext()).isFalse();
	}

	@Test
	void testWhoseLeasesAreClosedByOtherThreadsFailsUnlessTheyWereDetached() throws Exception {
		TestContextManager test = new TestContextManager(WithLocks.class);
		begin(test);
		LockRegistry locks = test.getTestContext().getApplicationContext().getBean(LockRegistry.class);
		CompletableFuture.runAsync(locks.acquire(ORDER)::close).get(10, TimeUnit.SECONDS);
		assertThatIllegalStateException().isThrownBy(() -> end(test))
			.withMessageContaining("without LockLease.detach()")
			.withMessageContaining("lock 'orders', acquired by thread '" + Thread.currentThread().getName() + "'");
		begin(test);
		CompletableFuture.runAsync(locks.acquire(ORDER).detach()::close).get(10, TimeUnit.SECONDS);
		end(test);
	}

	@Test
	void leaseFromBeforeTheTestIsNotItsOwn() throws Exception {
		TestContextManager test = new TestContextManager(WithoutLocks.class);
		try (LockLease lease = this.another.acquire(ORDER)) {
			begin(test);
			this.another.acquire(LockRequest.of("customers")).close();
			end(test);
			assertThat(lease.isValid()).isTrue();
		}
		this.another.close();
	}

	private static void begin(TestContextManager test) throws Exception {
		test.beforeTestMethod(INSTANCE, METHOD);
	}

	private static void end(TestContextManager test) throws Exception {
		test.afterTestMethod(INSTANCE, METHOD, null);
	}

	@SpringBootTest(classes = ShopApplication.class, properties = "distributed-lock.store=redis")
	@AutoConfigureTestLocks
	static class WithLocks {

	}

	@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
	static class WithDirtyContext extends WithLocks {

	}

	@ContextConfiguration(classes = ForgottenLeaseTests.class)
	static class WithoutLocks {

	}

}
