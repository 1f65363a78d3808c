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
package dev.distributedlock.leader;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an election has a working leader although listeners fail.
 */
@Tag("merge")
class FailingListenerTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final List<DefaultLockRegistry> registries = List.of(DefaultLockRegistry.builder(this.store).build(),
			DefaultLockRegistry.builder(this.store).build());

	private final LeaderElection first = new LeaderElection(this.registries.get(0), "feed");

	private final LeaderElection second = new LeaderElection(this.registries.get(1), "feed");

	private final List<Boolean> events = new CopyOnWriteArrayList<>();

	@AfterEach
	void close() {
		this.first.close();
		this.second.close();
		Awaitility.await("no locks").until(() -> this.store.size() == 0);
		this.registries.forEach(DefaultLockRegistry::close);
	}

	@Test
	void leaderResignsAfterItsAttachedCallsAndRejoinsBehindTheOthers() {
		this.first.onChange(this::record).start();
		Awaitility.await("leadership").until(this.first::isLeader);
		this.second.start();
		try (LockContext.Scope call = this.first.attach().orElseThrow()) {
			LockLease lease = LockContext.current();
			this.first.onChange(failing(1));
			Awaitility.await("the end of the term").until(() -> this.events.contains(false));
			Awaitility.await("the lock is kept").during(Duration.ofMillis(300)).until(lease::isValid);
		}
		Awaitility.await("the next leader").until(this.second::isLeader);
		assertThat(this.events).containsExactly(true, false);
		this.second.close();
		Awaitility.await("another term").until(this.first::isLeader);
	}

	@Test
	void singleInstanceRetriesUntilItsWorkStarts() {
		this.first.onChange(failing(2).andThen(this::record)).start();
		Awaitility.await("the work").atMost(Duration.ofSeconds(30)).until(() -> this.events.contains(true));
		assertThat(this.events).containsExactly(false, false, true);
	}

	@Test
	void instanceThatAlwaysFailsYieldsToOneThatJoinsLater() {
		this.first.onChange(failing(Integer.MAX_VALUE)).onChange(this::record).start();
		Awaitility.await("the second term").until(() -> this.events.size() >= 3);
		this.second.start();
		Awaitility.await("the next leader").until(this.second::isLeader);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void observerThatFailsOnEveryInstanceLeavesAWorkingLeader(boolean observerFirst) {
		Consumer<LeadershipEvent> observer = (event) -> {
			throw new IllegalStateException("planned by test");
		};
		Consumer<LeadershipEvent> worker = this::record;
		for (LeaderElection election : List.of(this.first, this.second)) {
			election.onChange(observerFirst ? observer : worker).onChange(observerFirst ? worker : observer).start();
		}
		Awaitility.await("work").during(Duration.ofSeconds(1)).until(() -> this.events.size() % 2 == 1);
		assertThat(this.events).hasSizeLessThan(20);
	}

	@Test
	void failingObserverDoesNotEndTheTermOfAListenerThatIsStillWorking() {
		CompletableFuture<Void> work = new CompletableFuture<>();
		this.first.onChange(failing(1)).onChange(this::record).onChange((event) -> work.join()).start();
		Awaitility.await("leadership").during(Duration.ofMillis(1200)).until(this.first::isLeader);
		assertThat(this.events).containsExactly(true);
		work.complete(null);
	}

	@Test
	void failureAtTheEndOfATermDoesNotEndTheNextOne() {
		this.first.onChange((event) -> {
			if (!event.leads()) {
				throw new IllegalStateException("planned by test");
			}
		}).onChange(this::record).start();
		Awaitility.await("leadership").until(() -> this.events.contains(true));
		this.first.close();
		this.first.start();
		Awaitility.await("leadership").during(Duration.ofMillis(1200)).until(this.first::isLeader);
		assertThat(this.events).containsExactly(true, false, true);
	}

	private void record(LeadershipEvent event) {
		this.events.add(event.leads());
	}

	private static Consumer<LeadershipEvent> failing(int terms) {
		AtomicInteger failures = new AtomicInteger();
		return (event) -> {
			if (event.leads() && failures.getAndIncrement() < terms) {
				throw new NoClassDefFoundError("planned by test");
			}
		};
	}

}
