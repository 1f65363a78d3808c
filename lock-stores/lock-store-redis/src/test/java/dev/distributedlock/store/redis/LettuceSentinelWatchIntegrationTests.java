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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.testsupport.RedisServer;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a store on Lettuce follows the master that the sentinels name.
 */
@Tag("merge")
class LettuceSentinelWatchIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final SentinelGroup group = new SentinelGroup();

	private final RedisClient client = RedisClient.create();

	@AfterEach
	void stop() {
		this.client.shutdown(Duration.ZERO, PATIENCE);
		this.group.close();
	}

	@Test
	void newMasterIsFollowedDespiteASilentAndAnOutdatedSentinel() {
		RedisServer silent = this.group.startIsolatedSentinel();
		RedisServer outdated = this.group.startIsolatedSentinel();
		RedisServer sentinel = this.group.startSentinel();
		silent.pause();
		try (LockStore store = store(SentinelGroup.NAME, silent, outdated, sentinel)) {
			AtomicInteger resumed = new AtomicInteger();
			store.subscribe(new StoreListener() {

				@Override
				public void resumed() {
					resumed.incrementAndGet();
				}

			});
			acquire(store, "held");
			Awaitility.await("the subscription").atMost(PATIENCE).until(() -> resumed.get() > 0);
			releaseWithoutReplication(store);
			int before = resumed.get();
			this.group.failOver(sentinel);
			Awaitility.await("waiters are woken").atMost(PATIENCE).until(() -> resumed.get() > before);
			Awaitility.await("the release is repeated").atMost(PATIENCE).until(() -> !isOnReplica("released"));
			assertThat(store.renew(LockKey.of("held"), "owner", LockStore.ANY_GRANT, PATIENCE)).succeedsWithin(PATIENCE)
				.isEqualTo(true);
			Awaitility.await("no connection to the old master")
				.atMost(PATIENCE)
				.untilAsserted(() -> assertThat(String.valueOf(this.group.getMaster().send("CLIENT", "LIST")).lines())
					.filteredOn((line) -> line.contains("user=default"))
					.noneMatch((line) -> line.contains("cmd=eval") || line.contains("cmd=subscribe")));
			sentinel.kill();
			Awaitility.await("the outdated sentinel does not lead back")
				.during(Duration.ofSeconds(1))
				.atMost(PATIENCE)
				.until(() -> isOnReplica(acquire(store, "after-" + System.nanoTime())));
		}
		finally {
			silent.resume();
		}
		Awaitility.await("the polling ends")
			.atMost(PATIENCE)
			.until(() -> String.valueOf(outdated.send("CLIENT", "LIST")).lines().count() == 1);
	}

	/** Leaves the replica with a grant whose release it has missed. */
	private void releaseWithoutReplication(LockStore store) {
		RedisServer replica = this.group.getReplica();
		String name = new RedisKeys("watch").lock(LockKey.of(acquire(store, "released")));
		String record = String.valueOf(this.group.getMaster().send("GET", name));
		Awaitility.await("the replicated grant").atMost(PATIENCE).until(() -> isOnReplica("released"));
		assertThat(store.release(LockKey.of("released"), "owner")).succeedsWithin(PATIENCE).isEqualTo(true);
		this.group.getMaster().send("SET", name, record);
		this.group.getMaster().send("SET", "replicated", "1");
		Awaitility.await("the replica").atMost(PATIENCE).until(() -> replica.send("GET", "replicated") != null);
	}

	@Test
	void unknownMasterIsNamed() {
		try (LockStore store = store("misspelled", this.group.startIsolatedSentinel())) {
			assertThat(store.probe()).failsWithin(PATIENCE)
				.withThrowableThat()
				.withMessageContaining("does not monitor a master 'misspelled'");
		}
	}

	private LockStore store(String master, RedisServer... sentinels) {
		// Longer than any wait here, so that a silent sentinel is never timed out.
		Duration timeout = PATIENCE.multipliedBy(4);
		RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(master).withTimeout(timeout);
		List.of(sentinels).forEach((sentinel) -> uri.withSentinel("127.0.0.1", sentinel.port()));
		this.client.setOptions(LettuceLockStore.options(timeout));
		return new LettuceLockStore(this.client, uri.withPassword(SentinelGroup.PASSWORD).build(), "watch");
	}

	private static String acquire(LockStore store, String name) {
		assertThat(store.acquire(new AcquireCommand(LockKey.of(name), "owner", "i", Duration.ofMinutes(5), false)))
			.succeedsWithin(PATIENCE)
			.isInstanceOf(AcquireResult.Acquired.class);
		return name;
	}

	private boolean isOnReplica(String name) {
		return Long.valueOf(1)
			.equals(this.group.getReplica().send("EXISTS", new RedisKeys("watch").lock(LockKey.of(name))));
	}

}
