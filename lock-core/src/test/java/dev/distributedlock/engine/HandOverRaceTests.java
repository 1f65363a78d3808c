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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Races of timers and late responses with a change of holder.
 */
class HandOverRaceTests extends QueueOfRegistries {

	HandOverRaceTests() {
		super(Duration.ofHours(1));
	}

	@Test
	void claimThatIsDueAfterTheGrantWasHandedOverIsMadeForTheNextHolder() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> ahead = acquire(this.there);
		CompletableFuture<LockLease> behind = acquire(this.there);
		first.close();
		Registries.granted(ahead).close();
		LockLease lease = Registries.granted(behind);
		this.time.advance(Duration.ofMillis(26));
		assertThat(this.line.count(Operation.RENEW)).as("confirmations").isOne();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(lease.isValid()).isTrue();
		lease.close();
	}

	@Test
	void claimConfirmedAfterAHandOverCountsForTheNextHolder() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> ahead = acquire(this.there);
		CompletableFuture<LockLease> behind = acquire(this.there);
		first.close();
		LockLease second = Registries.granted(ahead);
		this.line.next(Operation.RENEW, Fault.REPLY_HELD_BACK);
		this.time.advance(Duration.ofMillis(26));
		second.close();
		LockLease lease = Registries.granted(behind);
		this.line.deliver();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(lease.isValid()).isTrue();
		lease.close();
	}

	@Test
	void lateResponseDoesNotReleaseWhatAnExchangeIsAboutToRelease() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> ahead = acquire(this.strict);
		CompletableFuture<LockLease> behind = acquire(this.strict);
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		this.time.advance(Duration.ofSeconds(1));
		first.close();
		LockLease second = Registries.granted(ahead);
		this.line.next(Operation.EXCHANGE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Void> closed = second.closeAsync().toCompletableFuture();
		this.line.deliver();
		assertThat(closed).succeedsWithin(PATIENCE);
		assertThat(this.line.log().stream().filter("EXCHANGE"::equals)).hasSize(1);
		Registries.granted(behind).close();
	}

	@Test
	void attemptThatArrivesLateDoesNotShortenTheLease() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		this.time.advance(Duration.ofSeconds(1));
		first.close();
		LockLease lease = Registries.granted(waiter);
		lease.extend(Duration.ofMinutes(5));
		this.line.deliver();
		CompletableFuture<LockLease> other = acquire(this.here);
		this.time.advance(Duration.ofSeconds(50));
		assertThat(lease.isValid()).isTrue();
		assertThat(this.here.held()).as("a second holder").isEmpty();
		lease.close();
		Registries.granted(other).close();
	}

}
