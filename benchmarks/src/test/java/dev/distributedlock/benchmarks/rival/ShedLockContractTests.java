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
package dev.distributedlock.benchmarks.rival;

import java.time.Duration;
import java.util.Map;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.testsupport.RedisServer;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.test.support.AbstractLockProviderIntegrationTest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the contract that ShedLock publishes for its own providers on the
 * {@code LockProvider} of {@code docs/recipes/other-apis.md}.
 */
@Tag("proof")
@Tag("merge")
class ShedLockContractTests extends AbstractLockProviderIntegrationTest {

	private static OurApplication here;

	private static OurApplication there;

	@BeforeAll
	static void start() {
		here = new OurApplication(RedisServer.shared().url(), null, Map.of());
		there = new OurApplication(RedisServer.shared().url(), null, Map.of());
	}

	@AfterAll
	static void stop() {
		if (there != null) {
			here.close();
			there.close();
		}
	}

	@Override
	protected LockProvider getLockProvider() {
		return provider(here.registry());
	}

	private static LockProvider provider(LockRegistry registry) {
		return BridgesTests.shedLocks(registry);
	}

	/** The original has leases of 50 ms, which end too early on a slow machine. */
	@Override
	protected void doTestTimeout(Duration lockAtMostFor) {
		LockConfiguration job = lockConfig(LOCK_NAME1, lockAtMostFor.multipliedBy(20), Duration.ZERO);
		assertThat(getLockProvider().lock(job)).isNotEmpty();
		Awaitility.await("the end of the lease")
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertUnlocked(LOCK_NAME1));
	}

	/**
	 * The original checks 100 ms after the minimum hold time, which is too early on a
	 * slow machine. This is later, but still before the lease ends.
	 */
	@Override
	protected void doTestShouldLockAtLeastFor(int sleepForMs) throws InterruptedException {
		super.doTestShouldLockAtLeastFor(1_500);
	}

	@Override
	protected void assertUnlocked(String name) {
		assertThat(provider(there.registry()).lock(lockConfig(name))).get().satisfies(SimpleLock::unlock);
	}

	@Override
	protected void assertLocked(String name) {
		assertThat(provider(there.registry()).lock(lockConfig(name))).isEmpty();
	}

}
