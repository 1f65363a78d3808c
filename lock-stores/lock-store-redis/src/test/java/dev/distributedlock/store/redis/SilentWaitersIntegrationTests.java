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
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.tck.Pauses;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.RespClient;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests waiters in topologies where listeners cannot be counted, such as Sentinel and
 * clusters: a waiter that retries keeps its place, and a dead instance with many waiters
 * does not delay others for long. The tests run in real time, so they use only one Redis
 * version; the scripts themselves are tested on all versions.
 */
@Tag("proof")
@ParameterizedClass
@EnumSource(names = "REDIS_6")
class SilentWaitersIntegrationTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final int DEAD = 30;

	private static final Pauses PAUSES = new Pauses();

	private final RedisKeys keys = new RedisKeys("lock");

	private final RedisServer server;

	/** Before the last attempt of those that are silent from then on. */
	private long silentSince;

	SilentWaitersIntegrationTests(RedisVersion version) {
		version.assumePresent();
		this.server = RedisServer.start(version);
	}

	@AfterEach
	void stop() {
		this.server.close();
	}

	@Test
	void fairWaitersOfADeadInstanceAreSkippedTogether() {
		held(1, 1);
		delaysTheLivingOneForSeconds(1, 1);
	}

	@Test
	void permitsThatADeadInstanceWaitsForAreNotGrantedOneByOne() {
		held(2, 2);
		delaysTheLivingOneForSeconds(2, 2);
	}

	@Test
	void writersOfADeadInstanceDoNotKeepReadersOut() {
		assertThat(acquire("holder-0", "", LockRequest.SHARED)).startsWith(1L);
		dead(1);
		delaysTheLivingOne(LockRequest.SHARED, "living", Duration.ofMillis(2500), Duration.ofSeconds(5));
		assertThat(this.server.send("EXISTS", this.keys.queue(KEY))).isEqualTo(0L);
	}

	@Test
	void waitersThatWereSilentWhileTheLockWasHeldAreSkippedByItsRelease() {
		held(1, 1);
		dead(1);
		asksForFiveSeconds("living", "living", 1);
		assertThat(release("holder-0")).isEqualTo(1L);
		assertThat(owner()).isEqualTo("living");
		assertThat(this.server.send("EXISTS", this.keys.queue(KEY))).isEqualTo(0L);
	}

	@Test
	void waiterThatAsksEachSecondKeepsItsPlace() {
		held(1, 1);
		assertThat(acquire("slow", "slow", 1)).startsWith(0L);
		assertThat(acquire("next", "next", 1)).startsWith(0L);
		for (int i = 0; i < 5; i++) {
			pause(Duration.ofSeconds(1));
			assertThat(acquire("next", "next", 1)).startsWith(0L);
			assertThat(acquire("slow", "slow", 1)).startsWith(0L);
		}
		assertThat(release("holder-0")).isEqualTo(1L);
		assertThat(owner()).isEqualTo("slow");
	}

	@Test
	void waiterThatAsksKeepsItsPlaceWhenMemoryIsFull() {
		held(1, 1);
		assertThat(acquire("first", "first", 1)).startsWith(0L);
		assertThat(acquire("second", "second", 1)).startsWith(0L);
		this.server.send("CONFIG", "SET", "maxmemory-policy", "noeviction");
		this.server.send("CONFIG", "SET", "maxmemory", "1");
		asksForFiveSeconds("first", "first", 1);
		assertThat(acquire("second", "second", 1)).startsWith(0L);
		this.server.send("CONFIG", "SET", "maxmemory", "0");
		assertThat(release("holder-0")).isEqualTo(1L);
		assertThat(owner()).isEqualTo("first");
	}

	@Test
	void placeThatALivingInstanceHasForgottenDoesNotKeepReadersOut() {
		assertThat(acquire("holder-0", "", LockRequest.SHARED)).startsWith(1L);
		this.silentSince = System.nanoTime();
		assertThat(acquire("forgotten", "instance", 1)).startsWith(0L);
		delaysTheLivingOne(LockRequest.SHARED, "instance", Duration.ofSeconds(10), Duration.ofSeconds(15));
	}

	@Test
	void notesOfDeadInstancesDoNotStayWhileOthersWait() {
		held(1, 1);
		for (int i = 0; i < 5; i++) {
			assertThat(acquire("dead-" + i, "dead-" + i, 1)).startsWith(0L);
			assertThat(this.server.send("EXISTS", this.keys.asked(KEY))).as("the place says it")
				.isEqualTo((i > 0) ? 1L : 0L);
			assertThat(acquire("dead-" + i, "dead-" + i, 1)).startsWith(0L);
		}
		asksForFiveSeconds("living", "living", 1);
		assertThat(acquire("new", "new", 1)).startsWith(0L);
		assertThat(acquire("new", "new", 1)).startsWith(0L);
		assertThat(this.server.send("HKEYS", this.keys.asked(KEY))).asInstanceOf(InstanceOfAssertFactories.LIST)
			.containsExactlyInAnyOrder("", "living", "new");
		Awaitility.await("all of them are gone")
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.server.send("EXISTS", this.keys.asked(KEY)).equals(0L));
	}

	@Test
	void waiterWhoseConnectionWasClosedIsSkippedImmediatelyWhereListenersAreCounted() {
		held(1, 1);
		try (RespClient listener = this.server.client()) {
			listener.send("SUBSCRIBE", "waiter");
			for (int i = 0; i < 3; i++) {
				assertThat(acquire("waiter", "waiter", 1, "1")).startsWith(0L);
			}
		}
		Awaitility.await("the server has closed the connection")
			.atMost(Duration.ofSeconds(20))
			.until(() -> RedisStand.channels(this.server, "CHANNELS", "*").isEmpty());
		assertThat(release("holder-0", "1")).isEqualTo(1L);
		assertThat(this.server.send("EXISTS", this.keys.lock(KEY))).isEqualTo(0L);
	}

	@Test
	void waiterThatListensKeepsItsPlace() {
		held(1, 1);
		try (RespClient listener = this.server.client()) {
			listener.send("SUBSCRIBE", "later");
			assertThat(acquire("later", "later", 1, "1")).startsWith(0L);
			for (int i = 0; i < 5; i++) {
				pause(Duration.ofSeconds(1));
				this.silentSince = System.nanoTime();
				assertThat(acquire("later", "later", 1, "1")).startsWith(0L);
			}
			assertThat(ownerAfterRelease("1")).isEqualTo("later");
		}
	}

	/** Its subscription is still at the old master. */
	@Test
	void waiterFromBeforeAChangeOfTheMasterKeepsItsPlace() {
		held(1, 1);
		for (int i = 0; i < 5; i++) {
			pause(Duration.ofSeconds(1));
			this.silentSince = System.nanoTime();
			assertThat(acquire("before", "before", 1, "1")).startsWith(0L);
		}
		assertThat(ownerAfterRelease("1")).isEqualTo("before");
	}

	private void delaysTheLivingOneForSeconds(int maxHolders, int holders) {
		dead(maxHolders);
		assertThat(acquire("living", "living", maxHolders)).startsWith(0L);
		for (int i = 0; i < holders; i++) {
			assertThat(release("holder-" + i)).isEqualTo(1L);
		}
		// Grants to dead waiters that retried a moment ago.
		delaysTheLivingOne(maxHolders, "living", Duration.ofMillis(2500), Duration.ofSeconds(5));
		assertThat(this.server.send("EXISTS", this.keys.queue(KEY))).isEqualTo(0L);
	}

	private void held(int maxHolders, int holders) {
		for (int i = 0; i < holders; i++) {
			assertThat(acquire("holder-" + i, "", maxHolders)).startsWith(1L);
		}
	}

	/** Many waiters that make two attempts and then stop. */
	private void dead(int maxHolders) {
		for (int i = 0; i < 2 * DEAD; i++) {
			this.silentSince = System.nanoTime();
			assertThat(acquire("dead-" + i % DEAD, "dead", maxHolders)).startsWith(0L);
		}
	}

	private void delaysTheLivingOne(int maxHolders, String channel, Duration least, Duration most) {
		Awaitility.await("its turn")
			.atMost(Duration.ofSeconds(60))
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(500))
			.until(() -> acquire("living", channel, maxHolders).get(0).equals(1L));
		long end = System.nanoTime();
		assertThat(Duration.ofNanos(end - this.silentSince)).as("until it is known").isGreaterThan(least);
		assertThat(PAUSES.timeWithout(this.silentSince, end)).as("without pauses of this process").isLessThan(most);
	}

	private void asksForFiveSeconds(String owner, String channel, int maxHolders) {
		for (int i = 0; i < 10; i++) {
			assertThat(acquire(owner, channel, maxHolders)).startsWith(0L);
			pause(Duration.ofMillis(500));
		}
		assertThat(acquire(owner, channel, maxHolders)).startsWith(0L);
	}

	/** The server's clock decides, which cannot be moved. */
	private static void pause(Duration duration) {
		long start = System.nanoTime();
		Awaitility.await("time passes")
			.atMost(duration.plusSeconds(60))
			.pollInterval(Duration.ofMillis(20))
			.until(() -> System.nanoTime() - start >= duration.toNanos());
		assumeNoPauseSince(start);
	}

	/** A waiter that does not retry for three seconds is considered dead. */
	private static void assumeNoPauseSince(long start) {
		Assumptions.assumeTrue(System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(2500),
				"this process has stood still");
	}

	private String ownerAfterRelease(String trusted) {
		Object released = release("holder-0", trusted);
		String owner = owner();
		assumeNoPauseSince(this.silentSince);
		assertThat(released).isEqualTo(1L);
		return owner;
	}

	private String owner() {
		return String.valueOf(this.server.send("GET", this.keys.lock(KEY))).split("\n", 2)[0];
	}

	private List<Object> acquire(String owner, String channel, int maxHolders) {
		return acquire(owner, channel, maxHolders, "0");
	}

	@SuppressWarnings("unchecked")
	private List<Object> acquire(String owner, String channel, int maxHolders, String trusted) {
		return (List<Object>) this.server.send("EVAL", LockScript.ACQUIRE.text(), "4", this.keys.lock(KEY),
				this.keys.token(KEY), this.keys.queue(KEY), this.keys.asked(KEY), owner,
				Long.toString(TimeUnit.MINUTES.toMillis(1)), "test", channel, "1", KEY.value(), trusted, "",
				Integer.toString(maxHolders));
	}

	private Object release(String owner) {
		return release(owner, "0");
	}

	private Object release(String owner, String trusted) {
		return this.server.send("EVAL", LockScript.RELEASE.text(), "4", this.keys.lock(KEY), this.keys.token(KEY),
				this.keys.queue(KEY), this.keys.asked(KEY), owner + "\n", trusted + "\n" + KEY + "\n");
	}

}
