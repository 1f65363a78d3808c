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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Uncontended locks, acquired by one short script each, or by one script for many locks.
 */
class TakenLocksIntegrationTests {

	private static final int TOKENS = 33;

	private final RedisServer server = RedisServer.start();

	private final RedissonClient client = Clients.connect(this.server);

	private final RedissonLockStore store = new RedissonLockStore(this.client, "lock");

	private final RedisKeys keys = new RedisKeys("lock");

	@AfterEach
	void disconnect() {
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.server.close();
	}

	@Test
	void tokensOfLocksThatAreTakenTogetherDoNotOverlap() {
		List<CompletableFuture<AcquireResult>> answers = IntStream.range(0, 2000).mapToObj(this::acquire).toList();
		Map<Integer, List<Acquired>> buckets = IntStream.range(0, 2000)
			.boxed()
			.collect(Collectors.groupingBy((i) -> RedisKeys.bucket(key(i)),
					Collectors.mapping((i) -> (Acquired) answers.get(i).join(), Collectors.toList())));
		buckets.values().forEach((grants) -> {
			List<Acquired> sorted = grants.stream().sorted(Comparator.comparing(Acquired::token)).toList();
			for (int i = 1; i < sorted.size(); i++) {
				assertThat(sorted.get(i).token()).isGreaterThan(sorted.get(i - 1).lastToken());
			}
		});
		assertThat((String) this.server.send("INFO", "commandstats")).as("scripts")
			.containsPattern("cmdstat_evalsha:calls=\\d{2,3},");
	}

	@Test
	void tokensRiseWhenTheClockWasSetBack() {
		long ahead = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()) + TimeUnit.HOURS.toMicros(1);
		this.server.send("SET", this.keys.token(key(1)), Long.toString(ahead));
		Acquired grant = (Acquired) acquire(1).join();
		assertThat(grant.token()).isEqualTo(ahead + 1);
		assertThat(grant.lastToken()).isEqualTo(ahead + TOKENS);
		assertThat(this.server.send("GET", this.keys.token(key(1)))).isEqualTo(Long.toString(ahead + TOKENS));
	}

	@Test
	void counterThatSomebodyElseHasWrittenIsReplaced() {
		for (String foreign : List.of("inf", "5", "text", "9007199254740992", "-1")) {
			this.server.send("SET", this.keys.token(key(2)), foreign);
			Acquired grant = (Acquired) acquire(2).join();
			long now = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
			assertThat(grant.token()).as(foreign).isBetween(now - TimeUnit.MINUTES.toMicros(1), now + 1000);
			assertThat(this.store.release(key(2), "owner", grant.token()).toCompletableFuture().join()).isTrue();
		}
	}

	@Test
	void ownerThatRetriesKeepsItsGrantAndAnotherIsDenied() {
		Acquired grant = (Acquired) acquire(3).join();
		assertThat(((Acquired) acquire(3).join()).token()).isEqualTo(grant.token());
		AcquireResult other = this.store
			.acquire(new AcquireCommand(key(3), "other", "instance", Duration.ofSeconds(60), false))
			.toCompletableFuture()
			.join();
		assertThat(other).isInstanceOf(Denied.class);
	}

	private CompletableFuture<AcquireResult> acquire(int number) {
		return this.store
			.acquire(new AcquireCommand(key(number), "owner", "instance", Duration.ofSeconds(60), false, TOKENS, 1))
			.toCompletableFuture();
	}

	private static LockKey key(int number) {
		return LockKey.of("k", number);
	}

}
