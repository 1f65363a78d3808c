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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Triggers all messages about locks, with a key that is easy to search for.
 */
@ExtendWith(OutputCaptureExtension.class)
class KeysInMessagesTests {

	private static final String PERSON = "alice@example.org";

	private static final LockRequest LOCK = LockRequest.of("accounts", PERSON)
		.leaseTime(Duration.ofSeconds(30))
		.waitTime(Duration.ZERO);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final List<String> said = new ArrayList<>();

	@Test
	void fingerprintsReplaceKeys(CapturedOutput output) {
		String all = provoke(LockKeyDisplay.FINGERPRINT, output);
		assertThat(all).doesNotContain(PERSON).doesNotContain("alice");
		assertThat(this.said)
			.allSatisfy((text) -> assertThat(text).containsAnyOf(LockKeyDisplay.FINGERPRINT.text(LOCK.key()),
					"A lock key", "A part of a lock key", "is not a lock key"));
	}

	@Test
	void keysAreShownWhenConfigured(CapturedOutput output) {
		assertThat(provoke(LockKeyDisplay.PLAIN, output)).contains("Lock 'accounts' (key accounts:" + PERSON + ")");
	}

	@Test
	void lockWithoutAKeyIsShownByItsName() {
		assertThat(LockKeyDisplay.FINGERPRINT.describe("report", LockKey.of("report"))).isEqualTo("'report'");
	}

	private String provoke(LockKeyDisplay keys, CapturedOutput output) {
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		logging.setLogLevel("dev.distributedlock", LogLevel.TRACE);
		try {
			refuse(keys);
			lose(keys);
			misuse();
		}
		finally {
			logging.setLogLevel("dev.distributedlock", null);
		}
		return String.join("\n", this.said) + output.getAll();
	}

	private void refuse(LockKeyDisplay keys) {
		DefaultLockRegistry here = registry(keys, "here");
		DefaultLockRegistry there = registry(keys, "there");
		try (LockLease shared = there.acquire(LOCK.shared())) {
			say(shared.toString());
			fails(() -> there.acquire(LOCK));
			fails(() -> here.acquire(LOCK));
			CompletableFuture<LockLease> waiting = here.acquireAsync(LOCK.waitTime(Duration.ofSeconds(5)))
				.toCompletableFuture();
			this.time.advance(Duration.ofSeconds(6));
			fails(waiting::join);
			Thread.currentThread().interrupt();
			fails(() -> here.acquire(LOCK.waitTime(Duration.ofSeconds(5))));
			assertThat(Thread.interrupted()).isTrue();
		}
		this.line.next(Operation.ACQUIRE, Fault.REFUSED, Fault.REQUEST_LOST);
		fails(() -> here.acquire(LOCK));
		fails(() -> here.acquire(LOCK));
		this.time.advance(Duration.ofMinutes(1));
		this.line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		here.acquire(LOCK).close();
		this.time.advance(Duration.ofMinutes(1));
		this.line.heal();
		here.close();
		there.close();
	}

	private void lose(LockKeyDisplay keys) {
		DefaultLockRegistry here = registry(keys, "here");
		LockLease expired = here.acquire(LOCK);
		this.line.always(Operation.RENEW, Fault.REQUEST_LOST);
		this.time.advance(Duration.ofMinutes(1));
		this.line.heal();
		fails(expired::ensureValid);
		say(expired.toString());
		fails(expired::close);
		fails(expired::ensureValid);
		LockLease taken = here.acquire(LOCK);
		this.line.next(Operation.RENEW, Fault.REFUSED);
		fails(() -> taken.extend(Duration.ofMinutes(1)));
		taken.close();
		this.time.advance(Duration.ofMinutes(1));
		LockLease leftOpen = here.acquire(LOCK).detach();
		here.close();
		fails(leftOpen::close);
	}

	private void misuse() {
		fails(() -> LockKey.of("accounts", PERSON.repeat(50)));
		fails(() -> LockKey.of("accounts", PERSON + '\uD800'));
		fails(() -> LockKey.of("accounts", List.of(PERSON)));
		fails(() -> LockKey.parse(PERSON + "{"));
	}

	private DefaultLockRegistry registry(LockKeyDisplay keys, String instance) {
		return this.registries.create(instance.equals("here") ? this.line : this.store,
				(builder) -> builder.instance(instance).keys(keys).listener(new LockListener() {

					@Override
					public void lost(LockLostEvent event) {
						throw new IllegalStateException("A listener that fails");
					}

				}));
	}

	private void fails(ThrowingCallable call) {
		Throwable failure = catchThrowable(call);
		assertThat(failure).isNotNull();
		say(Throwables.getStackTrace(failure));
	}

	private void say(String text) {
		this.said.add(text);
	}

}
