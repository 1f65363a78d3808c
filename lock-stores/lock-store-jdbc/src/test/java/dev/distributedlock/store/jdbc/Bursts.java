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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances that acquire, renew and release the same keys in bursts, so that their
 * batches overlap. Checks exclusion, tokens and the results of all commands.
 */
final class Bursts {

	private static final int KEYS = 40;

	private static final Duration LEASE = Duration.ofMinutes(5);

	private final Map<LockKey, String> holders = new ConcurrentHashMap<>();

	private final Map<LockKey, Long> tokens = new ConcurrentHashMap<>();

	private final Queue<String> violations = new ConcurrentLinkedQueue<>();

	private final List<LockStore> stores;

	private final boolean faults;

	/**
	 * Creates the workload.
	 * @param faults whether commands may fail; they are then repeated
	 */
	Bursts(boolean faults, LockStore... stores) {
		this.faults = faults;
		this.stores = List.of(stores);
	}

	void run(int rounds) {
		for (int round = 0; round < rounds; round++) {
			Database.await(start());
		}
		verify();
	}

	/** Starts a round in which each instance tries each key once. */
	CompletableFuture<Void> start() {
		List<CompletableFuture<?>> sections = new ArrayList<>();
		for (int key = 0; key < KEYS; key++) {
			for (LockStore store : this.stores) {
				sections
					.add(section(store, LockKey.of("bursts", key), UUID.randomUUID().toString()).toCompletableFuture());
			}
		}
		return CompletableFuture.allOf(sections.toArray(CompletableFuture[]::new));
	}

	void verify() {
		assertThat(this.violations).as("violations").isEmpty();
		assertThat(this.tokens).hasSize(KEYS);
	}

	private CompletionStage<Void> section(LockStore store, LockKey key, String owner) {
		AcquireCommand command = new AcquireCommand(key, owner, "shop", LEASE,
				/* waiting= */ false);
		return send(() -> store.acquire(command)).thenCompose((result) -> {
			if (!(result instanceof Acquired grant)) {
				return CompletableFuture.completedStage(null);
			}
			Long earlier = this.tokens.put(key, grant.lastToken());
			check(this.holders.put(key, owner) == null, "two holders");
			check(earlier == null || earlier < grant.token(), "a token did not rise");
			return send(() -> store.renew(key, owner, grant.token(), LEASE)).thenCompose((held) -> {
				check(held, "lost before the renewal");
				this.holders.remove(key);
				return send(() -> store.release(key, owner, grant.token()));
			}).thenAccept((held) -> check(held || this.faults, "lost before the release"));
		});
	}

	private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
		return this.faults ? command.get().exceptionallyComposeAsync((ex) -> send(command)) : command.get();
	}

	private void check(boolean condition, String violation) {
		if (!condition) {
			this.violations.add(violation);
		}
	}

}
