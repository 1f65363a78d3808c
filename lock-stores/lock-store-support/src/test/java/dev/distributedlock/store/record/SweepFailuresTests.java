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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the {@link Sweeper} does and logs when it fails.
 */
@ExtendWith(OutputCaptureExtension.class)
class SweepFailuresTests {

	private static final String FAILING = "cannot be removed";

	private static final String RECOVERED = "are removed again";

	private static final LockKey KEY = LockKey.of("orders", "alice");

	private final SimulatedRecords world = new SimulatedRecords(1);

	private final LockStore instance = this.world.instance(Duration.ZERO);

	private CapturedOutput output;

	@BeforeEach
	void capture(CapturedOutput output) {
		this.output = output;
	}

	@Test
	void refusedListingIsLoggedOnceAndSoIsItsEnd() throws InterruptedException {
		for (int i = 1; i <= 2; i++) {
			this.world.listingFailure = LockStoreException.nonRetryable("Too many records");
			this.world.advance(Duration.ofSeconds(6));
			assertThat(logged(FAILING)).hasSize(i).allMatch((line) -> line.matches(".*WARN.*Too many records.*"));
			this.world.advance(Duration.ofMinutes(10));
			this.world.listingFailure = null;
			this.world.advance(Duration.ofMinutes(1));
			assertThat(logged(FAILING)).hasSize(i);
			assertThat(logged(RECOVERED)).hasSize(i);
		}
	}

	@Test
	void listingsThatTimeOutWhileReadsSucceedAreLogged() throws InterruptedException {
		this.world.timePerListing = Duration.ofSeconds(5);
		this.world.advance(Duration.ofMinutes(30));
		assertThat(logged(FAILING)).singleElement().asString().contains("2000ms");
	}

	@Test
	void unexpectedExceptionIsLoggedWithoutItsMessage() throws InterruptedException {
		this.world.listingFailure = new IllegalArgumentException(KEY.value());
		this.world.advance(Duration.ofMinutes(1));
		assertThat(logged(FAILING)).singleElement().asString().contains("IllegalArgumentException");
		assertThat(this.output).doesNotContain("alice");
	}

	/** In the second case, the other page of each pass has no failure. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1_100 })
	void refusedRemovalIsLoggedOnceAndDoesNotPreventOthers(int living) throws InterruptedException {
		for (int i = 0; i < living; i++) {
			acquires(this.instance, LockKey.of("mails", i), Duration.ofDays(1));
		}
		LockStore dead = this.world.instance(Duration.ZERO);
		for (int i = 0; i < 20; i++) {
			acquires(dead, KEY.with(i), Duration.ofSeconds(10));
		}
		dead.close();
		this.world.forbidden = Set.of(KEY.with(3), KEY.with(12));
		this.world.advance(Duration.ofMinutes(10));
		assertThat(this.world.values).hasSize(living + 2);
		assertThat(logged(FAILING)).singleElement().asString().contains("Permission denied");
		assertThat(logged(RECOVERED)).isEmpty();
		this.world.forbidden = Set.of();
		this.world.advance(Duration.ofMinutes(5));
		assertThat(this.world.values).hasSize(living);
		assertThat(logged(RECOVERED)).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void holderThatCausedADenialIsObservedWithoutListings(boolean expires) throws InterruptedException {
		this.world.expires = expires;
		this.world.listingFailure = LockStoreException.nonRetryable("Too many records");
		LockStore dead = this.world.instance(Duration.ZERO);
		acquires(dead, KEY, Duration.ofSeconds(10));
		assertThat(acquires(this.instance, KEY, Duration.ofSeconds(10))).isFalse();
		this.world.await(dead.renew(KEY, owner(dead), LockStore.ANY_GRANT, Duration.ofSeconds(10)));
		dead.close();
		this.world.advance(Duration.ofMinutes(1));
		assertThat(this.world.values).isEmpty();
		assertThat(logged(FAILING)).hasSize(expires ? 0 : 1);
	}

	@Test
	void refusedReadIsLoggedInAStoreThatIsNotListed() throws InterruptedException {
		this.world.expires = true;
		LockStore dead = this.world.instance(Duration.ZERO);
		acquires(dead, KEY, Duration.ofSeconds(10));
		dead.close();
		acquires(this.instance, KEY, Duration.ofSeconds(10));
		this.world.forbidden = Set.of(KEY);
		this.world.advance(Duration.ofMinutes(1));
		this.world.forbidden = Set.of();
		this.world.advance(Duration.ofMinutes(1));
		assertThat(logged(FAILING)).hasSize(1);
		assertThat(logged(RECOVERED)).hasSize(1);
	}

	@Test
	void outagesAndShutdownAreNotLogged() throws InterruptedException {
		for (int i = 0; i < 5; i++) {
			this.world.losses = 1;
			this.world.advance(Duration.ofMinutes(5));
			this.world.losses = 0;
			this.world.advance(Duration.ofMinutes(1));
		}
		this.world.listingFailure = LockStoreException.nonRetryable("The client was closed");
		// Right after the next listing has been sent.
		this.world.after(Sweeper.PERIOD, this.instance::close);
		this.world.advance(Duration.ofMinutes(1));
		assertThat(logged(FAILING)).isEmpty();
		assertThat(logged(RECOVERED)).isEmpty();
	}

	private boolean acquires(LockStore store, LockKey key, Duration lease) {
		return this.world
			.await(store.acquire(new AcquireCommand(key, owner(store), "shop", lease, false))) instanceof Acquired;
	}

	private String owner(LockStore store) {
		return store.equals(this.instance) ? "survivor" : "dead";
	}

	private List<String> logged(String text) throws InterruptedException {
		for (Thread thread : Thread.getAllStackTraces().keySet()) {
			if (thread.getName().equals("distributed-lock-sweep-report")) {
				thread.join(30_000);
			}
		}
		return this.output.getAll().lines().filter((line) -> line.contains(text)).toList();
	}

}
