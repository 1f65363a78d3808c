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

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;

import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Resets {@link TestLocks} after each test method. Fails a test that leaves leases open
 * on its thread, from any registry, or whose leases are closed by other threads without
 * being detached.
 */
// The thread also runs later tests, including those of other contexts. They would appear
// to hold the locks, and their transactions would be rolled back when such a lock is
// lost.
final class TestLocksResetListener implements TestExecutionListener, Ordered {

	private static final String LEASES_BEFORE = TestLocksResetListener.class.getName() + ".LEASES_BEFORE";

	@Override
	public int getOrder() {
		// Runs after the test transaction is rolled back, which may release locks, and
		// before @DirtiesContext closes the context, which releases forgotten leases.
		return 3_500;
	}

	@Override
	public void beforeTestMethod(TestContext testContext) {
		testContext.setAttribute(LEASES_BEFORE, LockContext.leases());
	}

	@Override
	public void afterTestMethod(TestContext testContext) {
		List<LockLease> forgotten = new ArrayList<>(LockContext.leases());
		if (testContext.removeAttribute(LEASES_BEFORE) instanceof List<?> before) {
			forgotten.removeAll(before);
		}
		List<String> closedElsewhere = reset(testContext);
		if (!forgotten.isEmpty()) {
			forgotten.forEach(TestLocksResetListener::close);
			throw new IllegalStateException(testContext.getTestMethod().getName() + " has not closed its leases of "
					+ forgotten.stream().map((lease) -> "lock '" + lease.name() + "'").distinct().toList()
					+ ": later tests on this thread would have held them. They are closed now. Acquire them in a "
					+ "try-with-resources statement, or close them in an @AfterEach method");
		}
		if (!closedElsewhere.isEmpty()) {
			throw new IllegalStateException(testContext.getTestMethod().getName()
					+ " has handed leases to other threads without LockLease.detach(): " + closedElsewhere
					+ ". Until such a lease is closed, the thread that acquired it still counts as the holder, also in "
					+ "its next request. Call detach() on the lease before handing it over");
		}
	}

	/**
	 * Resets the locks, and returns the leases that other threads closed without being
	 * detached.
	 */
	private static List<String> reset(TestContext testContext) {
		TestLocks locks = (testContext.hasApplicationContext())
				? testContext.getApplicationContext().getBeanProvider(TestLocks.class).getIfAvailable() : null;
		if (locks == null) {
			return List.of();
		}
		List<String> closedElsewhere = locks.closedElsewhere();
		locks.reset();
		return closedElsewhere;
	}

	private static void close(LockLease lease) {
		try {
			lease.close();
		}
		catch (LockLostException ex) {
			// Revoked by the reset.
		}
	}

}
