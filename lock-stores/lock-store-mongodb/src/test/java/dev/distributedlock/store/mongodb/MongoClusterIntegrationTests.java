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
package dev.distributedlock.store.mongodb;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import dev.distributedlock.testsupport.KeptLock;
import dev.distributedlock.testsupport.MongoServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three servers, of which only one runs for a while.
 */
@Tag("proof")
class MongoClusterIntegrationTests {

	private static final int SIZE = 3;

	private final MongoServer.Cluster cluster = new MongoServer.Cluster(SIZE);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	private LockStore open() {
		return new CountedLocks(this.cluster.url());
	}

	/** Returns the two servers that are not the primary. */
	private List<Integer> others() {
		int primary = this.cluster.primary();
		return List.of((primary + 1) % SIZE, (primary + 2) % SIZE);
	}

	/** Otherwise, an election could roll it back while its owner uses the lock. */
	@Test
	void grantThatNoMajorityHasIsNotTold() {
		try (LockStore holder = open(); LockStore waiter = open()) {
			LockKey key = LockKey.of("unconfirmed");
			Duration lease = Duration.ofMinutes(5);
			long token = Awaitility.await("the first grant")
				.ignoreExceptions()
				.until(() -> (Acquired) get(holder.acquire(new AcquireCommand(key, "holder", "one", lease, false))),
						(acquired) -> true)
				.token();
			Queue<Grant> told = new ConcurrentLinkedQueue<>();
			waiter.subscribe(new StoreListener() {

				@Override
				public void granted(Grant grant) {
					told.add(grant);
				}

			});
			AcquireCommand command = new AcquireCommand(key, "waiter", "two", lease,
					/* waiting= */ true);
			assertThat(get(waiter.acquire(command))).isInstanceOf(Denied.class);
			List<Integer> others = others();
			others.forEach((node) -> this.cluster.signal(node, "-STOP"));
			try {
				CompletionStage<Boolean> release = holder.release(key, "holder", token);
				// The primary has written it by then, and is still the primary.
				Awaitility.await("nothing is told")
					.during(Duration.ofSeconds(1))
					.atMost(Duration.ofSeconds(2))
					.until(told::isEmpty);
				assertThat(release.toCompletableFuture()).isNotDone();
				CompletionStage<Boolean> again = holder.release(key, "holder", token);
				Awaitility.await("what was not confirmed is not over")
					.during(Duration.ofSeconds(1))
					.atMost(Duration.ofSeconds(2))
					.until(() -> !again.toCompletableFuture().isDone());
			}
			finally {
				others.forEach((node) -> this.cluster.signal(node, "-CONT"));
			}
			Awaitility.await("the grant").atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
				get(holder.release(key, "holder", token));
				return get(waiter.acquire(command)) instanceof Acquired acquired && acquired.token() > token;
			});
		}
	}

	/** Without its peers, it cannot know whether they have elected another primary. */
	@Test
	void primaryWithoutAMajorityAnswersNoRead() {
		try (MongoClient client = MongoClients.create(this.cluster.url());
				MongoRecords records = new MongoRecords(client.getDatabase("reads"), "locks", Duration.ofMinutes(1))) {
			LockKey held = LockKey.of("held");
			LockKey withRoom = LockKey.of("with-room");
			LockKey absent = LockKey.of("absent");
			Awaitility.await("the first write")
				.ignoreExceptions()
				.until(() -> get(records.swap(new Swap(held, Stored.NONE, "value"))).stored().exists());
			get(records.swap(new Swap(withRoom, Stored.NONE, "value"),
					new Change(Transition.OPEN, "", List.of(), Map.of(), Set.of("another"))));
			List<Integer> others = others();
			others.forEach((node) -> this.cluster.signal(node, "-STOP"));
			try {
				CompletionStage<?> listing = records.list("", 10);
				List<CompletableFuture<?>> reads = Stream.of(held, withRoom, absent)
					.flatMap((key) -> Stream.<CompletionStage<?>>of(records.read(key),
							records.visit(new Visit(key, Map.of(), Set.of(), 3))))
					.<CompletableFuture<?>>map(CompletionStage::toCompletableFuture)
					.toList();
				// Shows that the server still answers as the primary.
				get(listing);
				Awaitility.await("no read has a result")
					.during(Duration.ofSeconds(1))
					.until(() -> reads.stream().allMatch((read) -> !read.isDone() || read.isCompletedExceptionally()));
			}
			finally {
				others.forEach((node) -> this.cluster.signal(node, "-CONT"));
			}
		}
	}

	private static <T> T get(CompletionStage<T> stage) {
		return stage.toCompletableFuture().join();
	}

	@Test
	void minorityGrantsNothingAndForgetsNothing() {
		try (LockStore one = open(); LockStore two = open()) {
			KeptLock kept = new KeptLock(one);
			List<Integer> others = others();
			others.forEach(this.cluster::kill);
			KeptLock.assertNothingIsGranted(two);
			others.forEach(this.cluster::start);
			kept.assertHeld(two);
		}
	}

}
