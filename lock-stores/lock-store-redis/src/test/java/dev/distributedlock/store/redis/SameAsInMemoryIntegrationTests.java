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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The scripts and the in-memory store, two implementations of one contract, return the
 * same results for the same random commands: exclusive owners, readers and permit holders
 * that wait, retry, renew, release, exchange and leave the queue.
 */
@ParameterizedClass
@EnumSource
@Tag("merge")
class SameAsInMemoryIntegrationTests {

	private static final int OWNERS = 7;

	private static final int COMMANDS = 120;

	private static final Duration LEASE = Duration.ofSeconds(60);

	private static final int[] LIMITS = { 1, 2, 3, LockRequest.SHARED };

	private final RedisServer server;

	private final RedissonClient client;

	private final RedissonLockStore redis;

	SameAsInMemoryIntegrationTests(RedisVersion version) {
		version.assumePresent();
		this.server = RedisServer.start(version);
		this.client = Clients.connect(this.server);
		this.redis = new RedissonLockStore(this.client, "lock");
	}

	@AfterEach
	void disconnect() {
		this.redis.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.server.close();
	}

	@Test
	void randomCommandsHaveTheSameResults() throws Exception {
		subscribe();
		// Always the same ones, so that a build fails only for what has changed.
		long first = Long.getLong("same.seed", 1);
		int runs = Integer.getInteger("same.runs", 40);
		int granted = 0;
		int denied = 0;
		for (long seed = first; seed < first + runs; seed++) {
			List<String> script = run(this.redis, new Random(seed), seed);
			assertThat(script).as("seed " + seed).isEqualTo(run(new InMemoryLockStore(), new Random(seed), seed));
			granted += (int) script.stream().filter((line) -> line.contains("-> granted")).count();
			denied += (int) script.stream().filter((line) -> line.contains("-> denied")).count();
		}
		assertThat(granted).as("the commands reach what is interesting").isGreaterThan(runs * 5);
		assertThat(denied).isGreaterThan(runs * 5);
	}

	/** Otherwise nobody listens, and waiters are skipped as if they had died. */
	private void subscribe() {
		List<Boolean> resumed = new ArrayList<>();
		this.redis.subscribe(new StoreListener() {

			@Override
			public void granted(StoreListener.Grant grant) {
			}

			@Override
			public void resumed() {
				synchronized (resumed) {
					resumed.add(true);
				}
			}

		});
		Awaitility.await("the subscription").atMost(Duration.ofSeconds(20)).until(() -> {
			synchronized (resumed) {
				return !resumed.isEmpty();
			}
		});
	}

	private static List<String> run(LockStore store, Random random, long seed) throws Exception {
		LockKey key = LockKey.of("same", seed);
		// An owner has one command of its own that it repeats, and a new id once it
		// ended.
		int[] lives = new int[OWNERS];
		int[] limits = random.ints(OWNERS, 0, LIMITS.length).map((i) -> LIMITS[i]).toArray();
		boolean[] waits = new boolean[OWNERS];
		long[] tokens = new long[OWNERS];
		List<String> log = new ArrayList<>();
		for (int i = 0; i < COMMANDS; i++) {
			int one = random.nextInt(OWNERS);
			int other = random.nextInt(OWNERS);
			String owner = one + "-" + lives[one];
			AcquireCommand command = new AcquireCommand(key, owner, "i" + one, LEASE, waits[one], 1 + one, limits[one]);
			switch (random.nextInt(8)) {
				case 0, 1, 2, 3 -> {
					AcquireResult result = get(store.acquire(command));
					tokens[one] = token(result, tokens[one]);
					log.add("acquire " + owner + " " + limits[one] + ((waits[one]) ? " waiting" : "") + " -> "
							+ text(result));
				}
				case 4 -> log.add("renew " + owner + " -> " + get(store.renew(key, owner, tokens[one], LEASE)));
				case 5 -> {
					Exchange exchange = get(store.exchange(other + "-" + lives[other], tokens[other], command));
					tokens[one] = token(exchange.next(), tokens[one]);
					log.add("exchange " + other + " " + owner + " -> " + exchange.released() + " "
							+ text(exchange.next()));
				}
				default -> {
					log.add("release " + owner + " -> " + get(store.release(key, owner, tokens[one])));
					// A lock that is not known to be held may still be held.
					get(store.release(key, owner));
					lives[one]++;
					tokens[one] = LockStore.ANY_GRANT;
					limits[one] = LIMITS[random.nextInt(LIMITS.length)];
					waits[one] = random.nextInt(4) > 0;
				}
			}
		}
		for (int i = 0; i < OWNERS; i++) {
			log.add("holds " + i + " -> " + get(store.renew(key, i + "-" + lives[i], LockStore.ANY_GRANT, LEASE)));
		}
		for (int i = 0; i < OWNERS; i++) {
			get(store.release(key, i + "-" + lives[i]));
		}
		return log;
	}

	private static long token(AcquireResult result, long known) {
		return (result instanceof Acquired acquired) ? acquired.token() : known;
	}

	private static String text(AcquireResult result) {
		if (result instanceof Acquired acquired) {
			return "granted " + (acquired.lastToken() - acquired.token() + 1) + " " + acquired.contested();
		}
		Denied denied = (Denied) result;
		return "denied " + ((denied.holder() != null) ? denied.holder().others() : -1);
	}

	private static <T> T get(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
	}

}
